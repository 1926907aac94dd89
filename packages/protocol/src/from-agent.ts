import { z } from 'zod';
import { Answer } from './ask.ts';
import { Change, Warning } from './change.ts';
import { Facts } from './facts.ts';
import { AssignmentId, Sha256 } from './ids.ts';
import { Json } from './json.ts';
import { Fault } from './outcome.ts';
import { PackageList } from './package-list.ts';
import { Report } from './report.ts';
import { Simulation } from './simulation.ts';
import { SourcePackages } from './source-packages.ts';

const requestId = z.string().min(1).max(64);

/** The first message on every connection. It gives the agent's supported revisions and the state of its reports. */
export const Hello = z.strictObject({
  type: z.literal('hello'),
  revision: z.strictObject({ min: z.int().min(1), max: z.int().min(1) }),
  agent: z.string().max(64),
  /** The kernel's boot ID. */
  boot: z.string().max(64),
  /** Identifies the journal. A host that loses its journal starts a new epoch at sequence 1. */
  epoch: z.string().max(64),
  /** The journal's highest sequence number (0 if it is empty), and the first unacknowledged one. */
  lastSeq: z.int().min(0),
  firstUnacknowledged: z.int().min(1),
  factsHash: Sha256.nullable(),
  /** The highest fencing token that this host has accepted. */
  term: z.int().min(0),
  /** Assignments that have been accepted but haven't finished. */
  active: z.array(AssignmentId).max(256),
});

/** Messages from an agent. Each describes only the sender, and none names another host. */
export const FromAgent = z.discriminatedUnion('type', [
  Hello,
  z.strictObject({ type: z.literal('facts'), hash: Sha256, facts: Facts }),
  /** The installed packages. Sent if their hash differs from the one in `welcome`. */
  z.strictObject({ type: z.literal('packages'), hash: Sha256, packages: PackageList }),
  /** `Details` groups by name. Sent if their hash differs from the one in `welcome`. */
  z.strictObject({ type: z.literal('details'), hash: Sha256, details: z.record(z.string().max(64), Json) }),
  /** The source packages. Sent if their hash differs from the one in `welcome`. */
  z.strictObject({ type: z.literal('sources'), hash: Sha256, sources: SourcePackages }),
  /** A managed file or unit changed `ageMs` ago. `users` were logged in then, or is `null` if that is unknown. */
  z.strictObject({
    type: z.literal('touched'),
    ageMs: z.int().min(0),
    users: z.array(z.string().max(64)).max(32).nullable(),
    /** The reason that some files cannot be watched. If it is set, the message does not report an edit. */
    unwatched: z.string().max(500).optional(),
  }),
  /** A durable report, acknowledged by sequence number. */
  z.strictObject({ type: z.literal('report'), seq: z.int().min(1), body: Report }),
  /** One part of the response to a `plan` request. */
  z.strictObject({
    type: z.literal('planned'),
    id: requestId,
    changes: z.array(Change).max(1_000),
    okCount: z.int().min(0),
    last: z.boolean(),
    fault: Fault.optional(),
    /** Sent with the last part. */
    warnings: z.array(Warning).max(100).optional(),
    /** Part of the simulation results, if a simulation was requested. */
    simulated: Simulation.optional(),
  }),
  /** The results of a `question`, in request order. */
  z.strictObject({ type: z.literal('answers'), id: requestId, answers: z.array(Answer).max(64) }),
  /** The worker's response to `exchange`, as JSON. Empty if the worker is not listening yet. */
  z.strictObject({ type: z.literal('exchanged'), id: requestId, body: z.string() }),
  /** Acknowledges `type` with the total number of bytes that the command has received. */
  z.strictObject({
    type: z.literal('typed'),
    command: z.string().min(1).max(64),
    bytes: z.int().min(0),
    /** There was a gap, so input must be resent from offset `bytes`. */
    again: z.literal(true).optional(),
  }),
  /** `diskFull`: the disk that holds the agent's state is full. */
  z.strictObject({ type: z.literal('beat'), diskFull: z.literal(true).optional() }),
  /** Requests a new certificate for a freshly generated key. The reply is `certificate`. */
  z.strictObject({
    type: z.literal('renew'),
    /** A P-256 public key, as SubjectPublicKeyInfo PEM. */
    publicKey: z.string().max(1_000),
    /** That key's ECDSA SHA-256 signature of `renewalText`, in base64. */
    proof: z.base64().max(200),
  }),
]);
export type FromAgent = z.infer<typeof FromAgent>;
export type FromAgentOf<T extends FromAgent['type']> = Extract<FromAgent, { type: T }>;
