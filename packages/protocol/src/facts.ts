import { z } from 'zod';

const bytes = z.number().min(0);
export const text = z.string().max(1024);

/** A fact that couldn't be read. It carries the reason, and is never just omitted or empty. */
export const unknown = z.strictObject({ unknown: z.string().max(512) });
export const orUnknown = <T extends z.ZodType>(schema: T) => z.union([schema, unknown]);

/**
 * The facts that an agent gathers about its host. Sizes are in bytes, speeds in Mbit/s and times in milliseconds. Only
 * values that rarely change are hashed, which keeps the hash stable. Volatile metrics go in `usage`.
 */
export const Facts = z.strictObject({
  agent: z.strictObject({ version: text, runtime: text }),
  hostname: text,
  os: orUnknown(
    z.strictObject({
      id: text,
      name: text,
      version: text,
      codename: text,
      architecture: text,
      machineId: text,
      /** Whether AppArmor is enabled. Older agents do not report it. */
      apparmor: z.boolean().exactOptional(),
      /** Only the RHEL family reports it, so controllers that predate that family never receive it. */
      selinux: z.strictObject({ mode: text, configuredMode: text, policy: text }).exactOptional(),
    }),
  ),
  kernel: orUnknown(z.strictObject({ release: text, version: text, commandLine: z.string().max(8192) })),
  virtualisation: orUnknown(z.strictObject({ kind: text, container: z.boolean() })),
  cpu: orUnknown(
    z.strictObject({ model: text, count: z.int().min(1), sockets: z.int().min(1), flags: z.array(text).max(512) }),
  ),
  mem: orUnknown(z.strictObject({ total: bytes, swap: bytes, hugepages: text })),
  disks: orUnknown(
    z
      .array(
        z.strictObject({
          name: text,
          size: bytes,
          rotational: z.boolean(),
          model: text,
          /** `null` if the disk has none. Missing from older agents, like `ids`. */
          serial: text.nullable().exactOptional(),
          /** Its paths in /dev/disk/by-id, which do not change between boots. */
          ids: z.array(text).max(16).exactOptional(),
        }),
      )
      .max(1024),
  ),
  mounts: orUnknown(
    z.array(z.strictObject({ path: text, device: text, type: text, options: text, size: bytes })).max(1024),
  ),
  net: orUnknown(
    z.strictObject({
      interfaces: z
        .array(
          z.strictObject({
            name: text,
            mac: text,
            mtu: z.int(),
            up: z.boolean(),
            speed: z.number().nullable(),
            addresses: z.array(text).max(256),
          }),
        )
        .max(1024),
      /** The source address of the route to the controller. */
      address: text,
      gateway: text.nullable(),
      nameservers: z.array(text).max(16),
    }),
  ),
  time: orUnknown(z.strictObject({ zone: text, synchronised: z.boolean(), service: text.nullable() })),
  services: orUnknown(z.strictObject({ running: z.array(text).max(2048), failed: z.array(text).max(2048) })),
  packages: orUnknown(z.strictObject({ count: z.int().min(0) })),
  /** The hardware inventory. It is slow, so systeminformation gathers it once per boot in a separate process. */
  hardware: orUnknown(
    z.strictObject({
      manufacturer: text,
      model: text,
      serial: text,
      chassis: text,
      bios: text,
      memoryModules: z.array(z.strictObject({ size: bytes, type: text, bank: text })).max(256),
      diskLayout: z.array(z.strictObject({ device: text, type: text, name: text, size: bytes })).max(1024),
      graphics: z.array(text).max(64),
    }),
  ),
  usage: orUnknown(
    z.strictObject({
      memAvailable: bytes,
      load1: z.number(),
      uptimeMs: z.number(),
      mounts: z.array(z.strictObject({ path: text, free: bytes })).max(1024),
    }),
  ),
});
export type Facts = z.infer<typeof Facts>;
