import { z } from 'zod';
import { Ask } from '../ask.ts';
import { Details } from '../details.ts';
import { Facts } from '../facts.ts';
import { HostName, Sha256 } from '../ids.ts';
import { Json } from '../json.ts';
import { Fault } from '../outcome.ts';
import { RolloutOptions } from '../rollout.ts';
import { RemovalReport, RemovalRequest } from './host-removal.ts';
import { RelayName } from './relays.ts';
import { answers, streams } from './route.ts';

/** A fact query, such as `mem.total < 8GiB and label.tier = app`. */
export const Expression = z.string().max(4096);

/** A problem with a certificate on a host, such as a port that serves a different one or a failing renewal. */
export const CertificateNote = z.strictObject({
  /** The certificate's file. */
  path: z.string().max(4_096),
  sentence: z.string().max(500),
});
export type CertificateNote = z.infer<typeof CertificateNote>;

/** In order of precedence. An `unmanaged` host has no applied role. */
export const HostHealth = z.enum(['offline', 'failed', 'drifted', 'unknown', 'ok', 'unmanaged']);
export type HostHealth = z.infer<typeof HostHealth>;

export const HostRow = z.strictObject({
  name: HostName,
  address: z.string(),
  labels: z.record(z.string(), z.string()),
  linked: z.boolean(),
  /** Older controllers omit it. */
  health: HostHealth.optional(),
  /** Milliseconds since the epoch, or `null` if the host has never connected. */
  lastSeen: z.number().nullable(),
  agent: z.string().nullable(),
  /** Set if the agent's release differs from the controller's. */
  behind: z.literal(true).optional(),
  os: z.string().nullable(),
  revoked: z.boolean(),
  /** When the host's current certificate expires, in milliseconds since the epoch. */
  certificateEnd: z.number(),
  /** Problems with service certificates. Omitted if there are none. */
  certificates: z.array(CertificateNote).optional(),
  /** The addresses of the machines, if several use this host's certificate. The host then counts as offline. */
  clones: z.array(z.string()).optional(),
  /** Set if the disk that holds the agent's state is full. */
  diskFull: z.literal(true).optional(),
});
export type HostRow = z.infer<typeof HostRow>;

/** An event of an ad-hoc command on one host. `bytes` is base64. */
export const CommandEvent = z.discriminatedUnion('is', [
  z.strictObject({ is: z.literal('started'), host: HostName }),
  z.strictObject({
    is: z.literal('output'),
    host: HostName,
    stream: z.enum(['stdout', 'stderr', 'terminal']),
    bytes: z.string(),
  }),
  z.strictObject({
    is: z.literal('ended'),
    host: HostName,
    exitCode: z.int().nullable(),
    signal: z.string().nullable(),
    /** Also set if the program succeeded but its output is incomplete. */
    fault: Fault.nullable(),
    /** The value of a secret was replaced with `***` in the output. */
    redacted: z.literal(true).optional(),
  }),
  z.strictObject({ is: z.literal('unreachable'), host: HostName, reason: z.string() }),
  /** Only with `rollout`: the host failed its soak, or its health is unknown. */
  z.strictObject({ is: z.literal('unhealthy'), host: HostName, fault: Fault }),
  /** Only with `rollout`: it stopped before reaching the host. */
  z.strictObject({ is: z.literal('skipped'), host: HostName, reason: z.string() }),
]);
export type CommandEvent = z.infer<typeof CommandEvent>;

/** A host's result for a live query, or the reason why it has none. */
export const LiveAnswer = z.discriminatedUnion('is', [
  z.strictObject({
    is: z.literal('value'),
    host: HostName,
    /** One row per process, socket or log line. Other queries return a single row. */
    rows: z.array(z.record(z.string(), Json)),
    /** Set if the result was truncated. */
    cut: z.literal(true).optional(),
  }),
  /** The queried item doesn't exist or doesn't match the condition. */
  z.strictObject({ is: z.literal('absent'), host: HostName, reason: z.string() }),
  z.strictObject({ is: z.literal('unknown'), host: HostName, reason: z.string() }),
  /** The host is offline or didn't respond in time. */
  z.strictObject({ is: z.literal('unreachable'), host: HostName, reason: z.string() }),
]);
export type LiveAnswer = z.infer<typeof LiveAnswer>;

/** The result of upgrading a host's agent to the controller's release. */
export const UpgradeEvent = z.discriminatedUnion('is', [
  z.strictObject({ is: z.literal('upgraded'), host: HostName, seconds: z.int().min(0) }),
  z.strictObject({ is: z.literal('current'), host: HostName }),
  /** The new agent didn't respond, so the host rolled back to the previous one. */
  z.strictObject({ is: z.literal('undone'), host: HostName, why: z.string() }),
  z.strictObject({ is: z.literal('failed'), host: HostName, why: z.string() }),
  z.strictObject({ is: z.literal('unreachable'), host: HostName, why: z.string() }),
  /** The upgrade stopped after a failure. `left` hosts were skipped. */
  z.strictObject({ is: z.literal('stopped'), left: z.int().min(1) }),
]);
export type UpgradeEvent = z.infer<typeof UpgradeEvent>;

/** A host's own labels. Labels from a site take precedence. */
const Labels = z.record(z.string().min(1).max(63), z.string().max(255));

/** Methods for hosts, their facts and ad-hoc commands. */
export const fleetRoutes = {
  /** Lists the matching hosts. Without `where`, includes all hosts, even revoked ones. */
  'hosts.list': answers('view', z.strictObject({ where: Expression.optional() }), z.array(HostRow)),
  /** Revokes a host's certificate and disconnects it. */
  'hosts.revoke': answers('admin', z.strictObject({ host: HostName }), z.strictObject({ revoked: z.boolean() })),
  /** Expires the given hosts that are due, even if most ephemeral hosts are offline. Returns the hosts that are still due. */
  'hosts.expire': answers(
    'admin',
    z.strictObject({ hosts: z.array(HostName).max(20_000) }),
    z.strictObject({ expired: z.array(HostName), due: z.array(HostName) }),
  ),
  /** Uninstalls the agent and revokes the host. Applied resources stay in place, but nothing renews their certificates. */
  'hosts.remove': answers(
    'admin',
    RemovalRequest,
    z.strictObject({ host: HostName, report: RemovalReport.optional() }),
  ),
  /** Sets and removes labels, leaving the others unchanged. Returns the resulting labels. */
  'hosts.label': answers(
    'admin',
    z.strictObject({ host: HostName, set: Labels, remove: z.array(z.string().max(63)).max(64) }),
    z.strictObject({ labels: Labels }),
  ),
  /** Upgrades agents to the controller's release: one host first, then `wave` hosts at a time. */
  'hosts.upgrade': streams(
    'admin',
    z.strictObject({ where: Expression, wave: z.int().min(1).max(1_000) }),
    UpgradeEvent,
  ),
  /** Returns the facts that a host last reported. */
  'facts.get': answers(
    'view',
    z.strictObject({ host: HostName }),
    z.strictObject({ host: HostName, at: z.number(), facts: z.strictObject({ ...Facts.shape, ...Details.shape }) }),
  ),
  /** Returns the selected fact paths for each matching host. */
  query: answers(
    'view',
    z.strictObject({
      where: Expression,
      select: z.array(z.string().max(256)).max(64),
      /** Also returns hosts for which the match can't be determined, marked as `unknown`. */
      withUnknown: z.literal(true).optional(),
      /** Also selects the first six facts that the expression mentions. */
      withMentioned: z.literal(true).optional(),
    }),
    z.array(
      z.strictObject({
        host: HostName,
        values: z.record(z.string(), Json),
        unknown: z.literal(true).optional(),
        /** With `withUnknown`: the selected paths whose values the host could not read completely. */
        incomplete: z.array(z.string()).optional(),
      }),
    ),
  ),
  /**
   * Runs one query on every matching host and streams the results as they arrive. The handler requires more than `view`
   * access for some queries.
   */
  'query.live': streams(
    'view',
    z.strictObject({
      where: Expression,
      ask: Ask,
      /** Filters the rows. */
      condition: Expression.optional(),
      /** The fields to return. Empty means the whole row. */
      select: z.array(z.string().max(256)).max(64),
      /** The timeout per host. */
      timeoutMs: z.int().min(100).max(60_000),
    }),
    LiveAnswer,
  ),
  /** Runs a program on the matching hosts, and streams its output and exit codes. */
  'command.run': streams(
    'operate',
    z.strictObject({
      where: Expression,
      argv: z.array(z.string().max(65_536)).min(1).max(256),
      tty: z.boolean(),
      timeoutMs: z.int().min(1_000).max(86_400_000),
      /** Runs the command in batches. */
      rollout: RolloutOptions.optional(),
      /** An artifact that the hosts may download while the command runs. */
      artifact: Sha256.optional(),
    }),
    CommandEvent,
  ),
  /** Creates an enrollment token. `line` is the command to run on a new host. */
  'enroll.create': answers(
    'admin',
    z.strictObject({
      host: HostName.optional(),
      labels: z.record(z.string().max(63), z.string().max(255)),
      ttlMs: z
        .int()
        .min(1_000)
        .max(30 * 86_400_000),
      uses: z.int().min(1).max(10_000),
      /** Lets sites configure these hosts without an operator. */
      automatic: z.literal(true).optional(),
      /** Makes the hosts ephemeral: they are revoked once they have been offline for this long. */
      expireAfterMs: z
        .int()
        .min(1_000)
        .max(365 * 86_400_000)
        .optional(),
      /** The relay through which the hosts enroll and connect. */
      relay: RelayName.optional(),
      /** Also returns cloud-init user data for VMs. */
      cloudInit: z.literal(true).optional(),
      /** Also returns the script that `line` downloads. */
      script: z.literal(true).optional(),
      /** The HTTP proxy through which hosts connect, and the comma-separated destinations that they reach directly. */
      proxy: z
        .strictObject({
          url: z
            .string()
            .max(1024)
            .regex(/^http:\/\/[\w.:@%[\]~-]+\/?$/),
          bypass: z
            .string()
            .max(4096)
            .regex(/^[\w.:/*,-]*$/),
        })
        .optional(),
    }),
    z.strictObject({
      id: z.string(),
      line: z.string(),
      expires: z.number(),
      cloudInit: z.string().optional(),
      script: z.string().optional(),
    }),
  ),
  /** Looks up the id in an agent's settings. `host` is `null` if this controller did not issue it. */
  'enroll.identify': answers(
    'admin',
    z.strictObject({ hostId: z.string().max(64) }),
    z.strictObject({ host: HostName.nullable(), superseded: z.boolean(), relay: RelayName.optional() }),
  ),
  /** Lists the enrollment tokens. */
  'enroll.list': answers(
    'admin',
    z.strictObject({}),
    z.array(
      z.strictObject({
        id: z.string(),
        host: HostName.nullable(),
        expires: z.number(),
        usesLeft: z.int(),
      }),
    ),
  ),
  /** Revokes an enrollment token. */
  'enroll.revoke': answers('admin', z.strictObject({ id: z.string() }), z.strictObject({ revoked: z.boolean() })),
} as const;
