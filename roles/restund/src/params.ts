import { duration, secretParam, z } from '@rolecall/roles';

const port = z.int().min(1).max(65_535);
const relayPort = port.min(1024);
const address = z.union([z.ipv4(), z.ipv6()]);

const shape = z.object({
  /**
   * The TURN server. Wire deploys restund, but now prefers its fork of coturn.
   * @default 'restund'
   */
  server: z.enum(['restund', 'coturn']).default('restund'),
  image: z.string(),
  /** An archive of the image on the controller. If omitted, the image is pulled from its registry. */
  archive: z.object({ sha256: z.string(), id: z.string().optional() }).optional(),
  engine: z.enum(['podman', 'docker']).default('podman'),
  /** Additional arguments for the engine's `run` command. */
  options: z.array(z.string()).default([]),
  /** The secret shared with the service that issues passwords to clients. */
  secret: secretParam(),
  realm: z
    .string()
    .regex(/^[A-Za-z0-9.-]{1,100}$/, 'a realm may only contain letters, digits, "." and "-"')
    .default('turn'),
  /**
   * By host, the address that clients connect to (`public`) and the address to listen on (`private`). Both default to
   * the host's address.
   */
  addresses: z.record(z.string(), z.object({ public: address.optional(), private: address.optional() })).default({}),
  port: port.default(3478),
  /** TLS, for clients whose networks block plain TURN. */
  tls: z
    .object({
      port: port.default(5349),
      certificate: z.union([secretParam(), z.string()]),
      key: secretParam(),
    })
    .optional(),
  /**
   * The range of UDP ports for relayed traffic.
   * @default { first: 49152, last: 65535 }
   */
  relay: z
    .object({ first: relayPort.default(49_152), last: relayPort.default(65_535) })
    .refine(({ first, last }) => first < last, '`first` must be lower than `last`')
    .prefault({}),
  /** Private networks that clients may reach through the relay. */
  allow: z.array(z.union([z.cidrv4(), z.cidrv6(), address])).default([]),
  /**
   * The limit on open files. Each client needs one or two.
   * @default 90000
   */
  openFiles: z.int().min(1024).default(90_000),
  /**
   * How long a drain waits for calls to end.
   * @default '12h'
   */
  drain: duration.prefault('12h'),
  /** Additional settings, named as in the server's configuration file. Use `true` for a setting without a value. */
  settings: z
    .record(
      z.string().regex(/^[a-z][a-z0-9_-]*$/, "expected a setting name as in the server's configuration file"),
      z.union([z.string().regex(/^[^\n\r]*$/, 'a setting must be a single line'), z.number(), z.literal(true)]),
    )
    .default({}),
});

export const hasLowPort = ({ port, tls }: z.output<typeof shape>): boolean => Math.min(port, tls?.port ?? port) < 1024;

/** The parameters of the restund role. */
export const params = shape.refine(
  // Docker grants an unprivileged user only the capabilities that the program's file has, and only coturn's image sets one.
  (given) => !(hasLowPort(given) && given.engine === 'docker' && given.server === 'restund'),
  "Docker cannot give restund a port below 1024. Set `server: 'coturn'` or `engine: 'podman'`",
);
export type Params = z.output<typeof params>;
