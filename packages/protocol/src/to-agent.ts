import { z } from 'zod';
import { Ask } from './ask.ts';
import { AssignmentId, HostName, InstanceId, Sha256 } from './ids.ts';
import { MAX_ADDRESSES, MAX_GIVEN_BYTES, MAX_TYPED_BYTES } from './limits.ts';
import { SealedSecret } from './secret.ts';
import { TerminalSize } from './terminal-size.ts';

const requestId = z.string().min(1).max(64);
const commandId = z.string().min(1).max(64);
const sealed = z.array(SealedSecret).max(200);

/** First answer on every link. */
export const Welcome = z.strictObject({
  type: z.literal('welcome'),
  revision: z.int().min(1),
  /** The name under which the controller knows this host. */
  host: HostName,
  /** Everything up to here is stored; the agent may forget it. */
  acknowledged: z.int().min(0),
  /** The hash of the fact document that the controller holds; the agent sends its own where that differs. */
  factsHash: Sha256.nullable(),
  /** The same for the list of packages; a controller that keeps none leaves it out. */
  packagesHash: Sha256.nullable().optional(),
  /** The same for details. */
  detailsHash: Sha256.nullable().optional(),
  /** No work of this controller has a lower fencing number: it was restored, and what comes from its former self is refused. */
  term: z.int().min(0).optional(),
  /** The controller's addresses, as `https://HOST:PORT`. Empty if no address was configured. */
  addresses: z
    .array(
      z
        .string()
        .max(300)
        .regex(/^https:\/\/[\w.:[\]-]+$/),
    )
    .max(MAX_ADDRESSES)
    .optional(),
  heartbeatMs: z.int().min(1_000).max(600_000),
  /** After a loss of the link, the first try comes at a random time within this span. */
  spreadMs: z.int().min(0).max(600_000),
  /** The controller's clock, in milliseconds since 1970. */
  time: z.number(),
});

/** What the controller asks of one host. */
export const ToAgent = z.discriminatedUnion('type', [
  Welcome,
  z.strictObject({ type: z.literal('acknowledge'), seq: z.int().min(0) }),
  /** A small catalog, ahead of the work that names it by its hash: it need not be fetched. */
  z.strictObject({ type: z.literal('catalog'), content: z.string().max(MAX_GIVEN_BYTES) }),
  /** Read and compare, never write. Answered by `planned`. */
  z.strictObject({
    type: z.literal('plan'),
    id: requestId,
    instance: InstanceId,
    catalog: Sha256,
    sealed,
    /** Carry it out on a copy of the host as well, and tell what that did. */
    simulate: z.boolean(),
    /** Run no program that is not already applied on this host. */
    unapproved: z.literal(true).optional(),
    /** The instance's applied catalog. An apply that changes nothing does not reach the agent's own ledger. */
    applied: Sha256.optional(),
  }),
  /** Bring the host to what the catalog wants. Sent again after a reconnect; the agent knows a repeat by its id. */
  z.strictObject({
    type: z.literal('apply'),
    assignment: AssignmentId,
    catalog: Sha256,
    sealed,
    /** Fencing number: an agent that has obeyed a higher one refuses. */
    term: z.int().min(0),
    /** Milliseconds since 1970 by the controller's clock: work that arrives later is refused. */
    notAfter: z.number(),
  }),
  /** Begin nothing more of it; `kill` also ends the command of a job that runs. */
  z.strictObject({ type: z.literal('cancel'), assignment: AssignmentId, kill: z.boolean().optional() }),
  /** Read-only questions. Answered by `answers`. */
  z.strictObject({ type: z.literal('question'), id: requestId, asks: z.array(Ask).min(1).max(64), sealed }),
  /** An ad-hoc command. Its output comes as binary frames, its end as a `command` report. */
  z.strictObject({
    type: z.literal('command'),
    command: commandId,
    argv: z.array(z.string().max(65_536)).min(1).max(256),
    tty: z.boolean(),
    timeoutMs: z.int().min(1_000).max(86_400_000),
    /** Somebody types into it while it runs. The size counts where it has a terminal. */
    interactive: TerminalSize.optional(),
    /**
     * Streams output of any length: at most this many bytes of each stream are sent beyond the last `outputRead`, and
     * the program is paused when its spool is full. Not for commands with a terminal.
     */
    window: z.int().min(1).optional(),
  }),
  /** This much of a streamed command's output has been delivered. The agent deletes it, and sends more. */
  z.strictObject({
    type: z.literal('outputRead'),
    command: commandId,
    stream: z.enum(['stdout', 'stderr', 'terminal']),
    bytes: z.int().min(0),
  }),
  /** What somebody types into an interactive command. Answered by `typed`; whatever was not answered is sent again on the next link. */
  z.strictObject({
    type: z.literal('type'),
    command: commandId,
    /** So many bytes were typed before. */
    at: z.int().min(0),
    bytes: z.base64().max(Math.ceil(MAX_TYPED_BYTES / 3) * 4),
    /** Nothing comes behind it: the command's input ends. */
    last: z.literal(true).optional(),
  }),
  /** The terminal of an interactive command has another size now. */
  z.strictObject({ type: z.literal('resize'), command: commandId, size: TerminalSize }),
  /** Ends an interactive command as a terminal does that is closed. */
  z.strictObject({ type: z.literal('hangUp'), command: commandId }),
  /** Gather again and answer with `facts`. */
  z.strictObject({ type: z.literal('gather') }),
  /** The controller holds this much of a command's output: what is not yet held is sent again from there. */
  z.strictObject({
    type: z.literal('outputHeld'),
    of: z.string().min(1).max(400),
    stream: z.enum(['stdout', 'stderr', 'terminal']),
    bytes: z.int().min(0),
  }),
  /** The certificate that was asked for with `renew`, in PEM. The one in use stays good until this one was used. */
  z.strictObject({ type: z.literal('certificate'), certificate: z.string().max(8_192) }),
  /**
   * Which packs may be loaded, in place of what was said before; comes first on every link where there ever was a pack, and at every change.
   */
  z.strictObject({
    type: z.literal('packs'),
    /** `Admitted` as JSON: this very text is signed. */
    admitted: z.string().max(32_768),
    /** ECDSA on P-256 with SHA-256, in base64. */
    signature: z.string().max(256),
    /** Of the key that signed, in PEM: made by the controller's authority for signing code and nothing else. */
    certificate: z.string().max(8_192),
  }),
  /** The controller is about to stop: leave, and come back within this span. */
  z.strictObject({ type: z.literal('goAway'), spreadMs: z.int().min(0).max(600_000) }),
]);
export type ToAgent = z.infer<typeof ToAgent>;
export type ToAgentOf<T extends ToAgent['type']> = Extract<ToAgent, { type: T }>;
