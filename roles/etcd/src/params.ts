import { bytes, duration, releaseParam, secretParam, z } from '@rolecall/roles';

const port = z.int().min(1).max(65_535);
/** Times at which systemd runs something, as in systemd.time(7). */
const calendar = z.string().min(1).max(200);

const MIN_HEARTBEATS = 5;
const MAX_ELECTION_MS = 50_000;

const fields = z.object({
  /** The archive with etcd, etcdctl and etcdutl; without `url` the controller has it (`controller artifacts add`). */
  release: releaseParam,
  /** The authority that signs what members and clients show one another; the controller's own where left out. */
  authority: z.object({ certificate: z.union([secretParam(), z.string()]), key: secretParam() }).optional(),
  /** Tells clusters apart that could reach one another. It holds from the first start on, for good. */
  token: z
    .string()
    .regex(/^[A-Za-z0-9][A-Za-z0-9._-]{0,99}$/, 'a token has letters, digits and "._-" only')
    .default('etcd'),
  ports: z.object({ client: port.default(2379), peer: port.default(2380), metrics: port.default(2381) }).prefault({}),
  /** How often the leader sends a heartbeat. @default '250ms' */
  heartbeat: duration.prefault('250ms'),
  /** How long the leader may be silent: at least five heartbeats, and at most 50 s. @default '5s' */
  election: duration.prefault('5s'),
  /** What the data may take; at most 8 GiB (etcd's own advice). Above it nothing is written until room is made and the alarm disarmed. */
  quota: bytes.prefault('2GiB'),
  /** So far back former values can be read. */
  history: duration.prefault('8h'),
  openFiles: z.int().min(1024).default(40_000),
  /** Each member keeps its own, taken at a time of its own within the hour after `calendar`. */
  snapshots: z
    .object({ calendar: calendar.default('*-*-* 00/6:00'), keep: z.int().min(1).max(1000).default(12) })
    .prefault({}),
  /** Gives room back to the file system: one member at a time, never the leader. */
  defragment: z.object({ calendar: calendar.default('Sun *-*-* 03:00') }).prefault({}),
  /** Hosts that may join again as new members if their data is gone or outdated. Members with good data are not touched. */
  replace: z.array(z.string()).default([]),
});

/** The parameters of the role. etcd does not start with the values that are refused here. */
export const params = fields.superRefine(({ heartbeat, election, ports }, context) => {
  const invalid = (name: string, message: string): void => context.addIssue({ code: 'custom', path: [name], message });
  if (heartbeat < 1) invalid('heartbeat', 'must be at least 1ms');
  if (election < MIN_HEARTBEATS * heartbeat) {
    invalid(
      'election',
      `must be at least ${MIN_HEARTBEATS} heartbeats (${MIN_HEARTBEATS * heartbeat}ms). Raise it, or lower \`heartbeat\``,
    );
  }
  if (election > MAX_ELECTION_MS) invalid('election', 'must be at most 50s');
  if (new Set(Object.values(ports)).size < 3)
    invalid('ports', 'client, peer and metrics must be three different ports');
});
export type Params = z.output<typeof params>;
