import { z } from 'zod';
import { Ask } from '../ask.ts';
import { Details } from '../details.ts';
import { Facts } from '../facts.ts';
import { HostName } from '../ids.ts';
import { Json } from '../json.ts';
import { Fault } from '../outcome.ts';
import { answers, streams } from './route.ts';

/** A fact query, such as `mem.total < 8GiB and label.tier = app`. */
export const Expression = z.string().max(4096);

/** What an operator should know of a certificate on a host: that a port presents another one, or that it cannot be renewed. */
export const CertificateNote = z.strictObject({
  /** Its file. */
  path: z.string().max(4_096),
  sentence: z.string().max(500),
});
export type CertificateNote = z.infer<typeof CertificateNote>;

export const HostRow = z.strictObject({
  name: HostName,
  address: z.string(),
  labels: z.record(z.string(), z.string()),
  linked: z.boolean(),
  /** Milliseconds since 1970; `null` where the host was never linked. */
  lastSeen: z.number().nullable(),
  agent: z.string().nullable(),
  /** Its agent is of another release than the controller. */
  behind: z.literal(true).optional(),
  os: z.string().nullable(),
  revoked: z.boolean(),
  /** Milliseconds since 1970: when the certificate ends that the host uses now. */
  certificateEnd: z.number(),
  /** Of certificates of services; left out where there is nothing to say. */
  certificates: z.array(CertificateNote).optional(),
  /** Set while several machines use this host's certificate: their addresses. The host then counts as not linked. */
  clones: z.array(z.string()).optional(),
  /** The disk that holds its agent's state is full. */
  diskFull: z.literal(true).optional(),
});
export type HostRow = z.infer<typeof HostRow>;

/** A piece of an ad-hoc command's story, for each host. Bytes are base64. */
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
]);
export type CommandEvent = z.infer<typeof CommandEvent>;

/** What a host answers to a live question, or why it does not. */
export const LiveAnswer = z.discriminatedUnion('is', [
  z.strictObject({
    is: z.literal('value'),
    host: HostName,
    /** Each process, socket or line by itself; one for everything else. */
    rows: z.array(z.record(z.string(), Json)),
    /** The host has more than fits into an answer. */
    cut: z.literal(true).optional(),
  }),
  /** What was asked for is not there, or does not fit the condition. */
  z.strictObject({ is: z.literal('absent'), host: HostName, reason: z.string() }),
  z.strictObject({ is: z.literal('unknown'), host: HostName, reason: z.string() }),
  /** It is away, or was silent for as long as it had. */
  z.strictObject({ is: z.literal('unreachable'), host: HostName, reason: z.string() }),
]);
export type LiveAnswer = z.infer<typeof LiveAnswer>;

/** What became of a host whose agent was to be that of the controller's release. */
export const UpgradeEvent = z.discriminatedUnion('is', [
  z.strictObject({ is: z.literal('upgraded'), host: HostName, seconds: z.int().min(0) }),
  z.strictObject({ is: z.literal('current'), host: HostName }),
  /** The new agent did not answer, and the host itself brought the former one back. */
  z.strictObject({ is: z.literal('undone'), host: HostName, why: z.string() }),
  z.strictObject({ is: z.literal('failed'), host: HostName, why: z.string() }),
  z.strictObject({ is: z.literal('unreachable'), host: HostName, why: z.string() }),
  /** A host failed: so many were not touched. */
  z.strictObject({ is: z.literal('stopped'), left: z.int().min(1) }),
]);
export type UpgradeEvent = z.infer<typeof UpgradeEvent>;

/** Labels that a host has of its own; those of a site win over them. */
const Labels = z.record(z.string().min(1).max(63), z.string().max(255));

/** Hosts, their facts, and commands on them. */
export const fleetRoutes = {
  'hosts.list': answers('view', z.strictObject({ where: Expression.optional() }), z.array(HostRow)),
  'hosts.revoke': answers('admin', z.strictObject({ host: HostName }), z.strictObject({ revoked: z.boolean() })),
  /** Takes the agent off a host and cuts it off. What was applied there stays. */
  'hosts.remove': answers('admin', z.strictObject({ host: HostName }), z.strictObject({ host: HostName })),
  /** Gives a host labels and takes others away; the rest stay. Answers those that it has then. */
  'hosts.label': answers(
    'admin',
    z.strictObject({ host: HostName, set: Labels, remove: z.array(z.string().max(63)).max(64) }),
    z.strictObject({ labels: Labels }),
  ),
  /** Brings the agent of the controller's release to hosts: to one first, then to so many at a time. */
  'hosts.upgrade': streams(
    'admin',
    z.strictObject({ where: Expression, wave: z.int().min(1).max(1_000) }),
    UpgradeEvent,
  ),
  'facts.get': answers(
    'view',
    z.strictObject({ host: HostName }),
    z.strictObject({ host: HostName, at: z.number(), facts: z.strictObject({ ...Facts.shape, ...Details.shape }) }),
  ),
  /** For each host that matches, the asked paths of its facts. */
  query: answers(
    'view',
    z.strictObject({
      where: Expression,
      select: z.array(z.string().max(256)).max(64),
      /** Also returns the hosts that may or may not fit, marked as `unknown`. */
      withUnknown: z.literal(true).optional(),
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
   * Puts one question to every host that matches; answers come as they do. Which questions want more than `view` is said where they are
   * served.
   */
  'query.live': streams(
    'view',
    z.strictObject({
      where: Expression,
      ask: Ask,
      /** What has to hold of a row. */
      condition: Expression.optional(),
      /** Parts of a row; none for the whole. */
      select: z.array(z.string().max(256)).max(64),
      /** For each host. */
      timeoutMs: z.int().min(100).max(60_000),
    }),
    LiveAnswer,
  ),
  'command.run': streams(
    'operate',
    z.strictObject({
      where: Expression,
      argv: z.array(z.string().max(65_536)).min(1).max(256),
      tty: z.boolean(),
      timeoutMs: z.int().min(1_000).max(86_400_000),
    }),
    CommandEvent,
  ),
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
      /** Asks for user data of VMs beside the line. */
      cloudInit: z.literal(true).optional(),
    }),
    z.strictObject({ id: z.string(), line: z.string(), expires: z.number(), cloudInit: z.string().optional() }),
  ),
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
  'enroll.revoke': answers('admin', z.strictObject({ id: z.string() }), z.strictObject({ revoked: z.boolean() })),
} as const;
