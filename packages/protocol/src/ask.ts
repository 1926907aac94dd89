import { z } from 'zod';
import { Json } from './json.ts';
import { MAX_HEALTH_UNITS } from './limits.ts';
import { Transport } from './needs.ts';

const timeoutMs = z.int().min(100).max(60_000).default(5_000);
const port = z.int().min(1).max(65_535);
/**
 * Only a regex, because the agent's generated validators can't parse URLs. A URL that fails to parse later gives an
 * `unknown` result.
 */
const httpUrl = z
  .string()
  .max(2048)
  .regex(/^https?:\/\/[^\s/?#][^\s]*$/, 'must start with http:// or https:// and contain no spaces');

/** Other headers could make a GET change something, or unlock a cloud's credentials in an unapproved plan. */
const proxyHeaders = z.strictObject({
  Host: z
    .string()
    .regex(/^[A-Za-z0-9_.:-]{1,260}$/, 'must be a host name, optionally with a port')
    .optional(),
  'X-Forwarded-Proto': z.enum(['http', 'https']).optional(),
});

/** A typed, read-only query that an agent runs against its host or a nearby service. */
export const Ask = z.discriminatedUnion('ask', [
  /** Checks that a port accepts connections. Returns `{ connectMs }`. */
  z.strictObject({ ask: z.literal('tcp'), host: z.string().max(255).optional(), port, timeoutMs }),
  /**
   * Sends a GET request. Returns `{ status, body }`. The body is truncated at 160 KiB, which sets `cut`, as in the
   * queries below.
   */
  z.strictObject({ ask: z.literal('http'), url: httpUrl, headers: proxyHeaders.optional(), timeoutMs }),
  /**
   * Reads a file. Returns `{ size, mode, content }` with the content truncated at 160 KiB, or `absent` if there is no
   * such file.
   *
   * With `as`, returns `{ size, mode, owner, group, sha256 }` for the whole file. `bytes` also returns the content as
   * `base64`, for files of up to 24 KiB.
   */
  z.strictObject({
    ask: z.literal('file'),
    path: z.string().max(4096),
    as: z.enum(['digest', 'bytes']).optional(),
  }),
  /** Returns a unit's systemd states as `{ active, enabled, sub }`, or `absent` if there is no such unit. */
  z.strictObject({ ask: z.literal('unit'), name: z.string().max(256) }),
  /** Sends one read-only Redis command. Returns the reply: a string, a number, null, or an array of those. */
  z.strictObject({
    ask: z.literal('redis'),
    host: z.string().max(255).optional(),
    port,
    words: z.array(z.string().max(1024)).min(1).max(16),
    /** A secret marker. */
    password: z.string().max(1024).optional(),
    timeoutMs,
  }),
  /**
   * Runs a program unprivileged in a read-only transient unit. Returns `{ exitCode, stdout, stderr }`, truncated as
   * above, or `absent` if the program doesn't exist.
   */
  z.strictObject({
    ask: z.literal('command'),
    argv: z.array(z.string().max(4096)).min(1).max(256),
    /** A group whose files the program may read. The result is `absent` if the group doesn't exist. */
    group: z
      .string()
      .regex(/^[a-z_][a-z0-9_-]{0,31}$/)
      .optional(),
    /**
     * Grants read access to all files. This isn't sent to agents before revision 3, where the program only sees
     * world-readable files.
     */
    reads: z.literal('everything').optional(),
    timeoutMs,
  }),
  /** Returns the host's time in milliseconds since the epoch. */
  z.strictObject({ ask: z.literal('clock') }),
  /**
   * Returns the given ports that are in use, as a list of `{ transport, port, unit }`. `unit` is `null` if it can't be
   * determined.
   */
  z.strictObject({
    ask: z.literal('ports'),
    ports: z.array(z.strictObject({ transport: Transport, port })).max(256),
  }),
  /** Resolves a name with the host's resolver. Returns the addresses, or `absent` if there are none. */
  z.strictObject({ ask: z.literal('lookup'), name: z.string().min(1).max(253), timeoutMs }),
  /**
   * Listens on a port for `forMs` so that other hosts can test connectivity. Connections are closed immediately, and
   * datagrams get a short reply. Repeating the query resets the timer. Returns `true` if the agent is listening, or
   * `false` if the port was already in use.
   */
  z.strictObject({ ask: z.literal('listen'), transport: Transport, port, forMs: z.int().min(100).max(60_000) }),
  /** Checks that a host running `listen` replies to a datagram. Returns `{ connectMs }`. */
  z.strictObject({ ask: z.literal('udp'), host: z.string().max(255), port, timeoutMs }),
  /**
   * Lists processes, largest first. Returns `{ processes: [{ pid, name, user, unit, memory, cpuMs, ageMs }] }`. This
   * and the next two queries return as many rows as fit in a message, and aren't sent to agents before revision 5.
   */
  z.strictObject({
    ask: z.literal('processes'),
    /** Filters by process name. Supports the wildcards `*` and `?`. */
    name: z.string().min(1).max(256).optional(),
    /** Includes each process's `arguments`, which may contain passwords. */
    arguments: z.boolean().optional(),
  }),
  /**
   * Lists sockets, listeners first. Returns `{ sockets: [{ transport, address, port, state, peer, program, unit }] }`.
   */
  z.strictObject({
    ask: z.literal('sockets'),
    /** Filters by local or remote port. */
    port: port.optional(),
  }),
  /**
   * Reads a unit's latest log lines, oldest first. Returns `{ lines: [{ at, priority, program, text }] }`, or `absent`
   * if there are none.
   */
  z.strictObject({
    ask: z.literal('journal'),
    unit: z.string().min(1).max(256),
    lines: z.int().min(1).max(1_000),
    /** The maximum age of the lines. */
    withinMs: z.int().min(1_000).optional(),
    timeoutMs,
  }),
  /**
   * Returns the evidence for judging a rollout: the state of units, their restarts, OOM kills and logged errors, and
   * the host's listeners. See `HealthReport`. It isn't sent to agents before revision 10.
   */
  z.strictObject({
    ask: z.literal('health'),
    /** Defaults to all running services. */
    units: z.array(z.string().min(1).max(256)).max(MAX_HEALTH_UNITS).optional(),
    /** How far back to count. */
    withinMs: z.int().min(1),
    timeoutMs,
  }),
]);
export type Ask = z.infer<typeof Ask>;

/**
 * The result of a query. `absent` means that the subject doesn't exist (yet). `unknown` means that the query failed,
 * which is the only result that stops a plan.
 */
export const Answer = z.discriminatedUnion('is', [
  z.strictObject({ is: z.literal('value'), value: Json }),
  z.strictObject({ is: z.literal('absent'), reason: z.string().max(2048) }),
  z.strictObject({ is: z.literal('unknown'), reason: z.string().max(2048) }),
]);
export type Answer = z.infer<typeof Answer>;
