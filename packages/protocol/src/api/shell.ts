import { z } from 'zod';
import { HostName } from '../ids.ts';
import { MAX_TYPED_BYTES } from '../limits.ts';
import { Fault } from '../outcome.ts';
import { TerminalSize } from '../terminal-size.ts';
import { answers, streams } from './route.ts';

const ShellId = z.string().min(1).max(64);
const Count = z.int().min(0);

/** A client's resume position: the bytes received from each stream, and the number of resize events. */
export const ShellHeld = z.strictObject({ terminal: Count, stdout: Count, stderr: Count, sizes: Count });
export type ShellHeld = z.infer<typeof ShellHeld>;

/** An event in a shell session. `at` is milliseconds since the epoch, and `bytes` is base64. */
export const ShellEvent = z.discriminatedUnion('is', [
  z.strictObject({
    is: z.literal('output'),
    at: z.number(),
    stream: z.enum(['stdout', 'stderr', 'terminal']),
    /** The chunk's byte offset in its stream. */
    offset: Count,
    bytes: z.string(),
  }),
  z.strictObject({ is: z.literal('size'), at: z.number(), size: TerminalSize }),
  /** Whether the host is connected. Input is queued while it is offline. */
  z.strictObject({ is: z.literal('host'), linked: z.boolean() }),
  /** A periodic heartbeat, which lets the client detect a dead connection. */
  z.strictObject({ is: z.literal('beat') }),
  z.strictObject({
    is: z.literal('ended'),
    at: z.number(),
    exitCode: z.int().nullable(),
    signal: z.string().nullable(),
    fault: Fault.nullable(),
  }),
]);
export type ShellEvent = z.infer<typeof ShellEvent>;

export const ShellRow = z.strictObject({
  id: ShellId,
  host: HostName,
  operator: z.string(),
  /** `null` for the login shell. */
  argv: z.array(z.string()).nullable(),
  /** True if the shell has a terminal rather than pipes. */
  tty: z.boolean(),
  started: z.number(),
  /** `null` while the shell is running. */
  ended: z.number().nullable(),
  exitCode: z.int().nullable(),
  signal: z.string().nullable(),
  /** The size of the recording in bytes. Recordings have the same retention as other output. */
  recorded: Count,
});
export type ShellRow = z.infer<typeof ShellRow>;

/** Interactive programs on a single host. Their output is recorded, but their input is not. */
export const shellRoutes = {
  /** Starts a command or root's login shell. Without `size`, it gets pipes instead of a terminal. */
  'shell.open': answers(
    'operate',
    z.strictObject({
      host: HostName,
      argv: z.array(z.string().max(65_536)).min(1).max(256).optional(),
      size: TerminalSize.optional(),
    }),
    z.strictObject({ id: ShellId }),
  ),
  /** Streams the output of one of your own shells, from `held` until it exits. Admins can follow any shell. */
  'shell.follow': streams('operate', z.strictObject({ id: ShellId, held: ShellHeld }), ShellEvent),
  /**
   * Sends input to your own shell. The client numbers its chunks from 1, and duplicates are ignored, so it can safely
   * resend after a reconnect. Returns when there is room for more.
   */
  'shell.type': answers(
    'operate',
    z.strictObject({
      id: ShellId,
      /** A random client ID that scopes the chunk numbers. */
      typist: z.string().min(1).max(64),
      number: z.int().min(1),
      bytes: z.base64().max(Math.ceil(MAX_TYPED_BYTES / 3) * 4),
      /** Closes the input after this chunk. */
      last: z.literal(true).optional(),
    }),
    z.strictObject({}),
  ),
  /** Changes the size of a shell's terminal. */
  'shell.resize': answers('operate', z.strictObject({ id: ShellId, size: TerminalSize }), z.strictObject({})),
  /** Ends one of your own shells. Admins can end any shell. */
  'shell.end': answers('operate', z.strictObject({ id: ShellId }), z.strictObject({})),
  /** Lists your own shells, newest first. Admins see everyone's. */
  'shell.list': answers(
    'operate',
    z.strictObject({ host: HostName.optional(), id: ShellId.optional(), most: z.int().min(1).max(1_000) }),
    z.array(ShellRow),
  ),
  /** Replays any shell's recording. Requires the same access as the audit log, and is itself audited. */
  'shell.replay': streams('admin', z.strictObject({ id: ShellId, held: ShellHeld }), ShellEvent),
} as const;
