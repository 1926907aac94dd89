import { z } from '@rolecall/roles';

const singleLine = z.string().regex(/^[^\n\r]*$/, 'must not contain a line break');

export const interfaceName = z
  .string()
  .regex(/^[a-z][a-z0-9_]{0,14}$/, 'use at most 15 lowercase letters, digits and "_"')
  .default('wg0');

const peer = z.strictObject({
  publicKey: z.string().regex(/^[A-Za-z0-9+/]{43}=$/, 'expected a key as `wg pubkey` prints it'),
  /** Its address in `subnet`. */
  address: z.ipv4(),
  /** `HOST:PORT`. Without it, the peer must connect first. */
  endpoint: z
    .string()
    .regex(/^[\w.:[\]-]+:\d+$/, 'expected HOST:PORT')
    .optional(),
});

export const params = z.object({
  /** The range of the addresses in the mesh. */
  subnet: z.cidrv4(),
  /**
   * The site's network in which each host has its mesh address.
   * @default 'private'
   */
  network: z.string().default('private'),
  /** The site's network that carries the tunnels. By default they use `host.address`. */
  underlay: z.string().optional(),
  /** @default 'wg0' */
  interface: interfaceName,
  /** @default 51820 */
  port: z.int().min(1).max(65_535).default(51_820),
  /** By default, wg-quick derives it from the host's routes. */
  mtu: z.int().min(1_280).max(65_000).optional(),
  /** Devices that Rolecall does not manage, by name. */
  peers: z.record(z.string().regex(/^[\w.-]+$/), peer).default({}),
  /** Installs wireguard-go, for kernels without WireGuard. */
  userspace: z.boolean().default(false),
  /** Writes each peer's traffic and last handshake for the node exporter. */
  metrics: z.boolean().default(false),
  /** More lines for the `[Interface]` section of wg-quick. */
  raw: z
    .array(singleLine.refine((line) => !/^\s*(\[|SaveConfig|PrivateKey)/i.test(line), 'is set by the role'))
    .default([]),
});
export type Params = z.output<typeof params>;
