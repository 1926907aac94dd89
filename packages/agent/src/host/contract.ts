import type { TerminalSize } from '@rolecall/protocol';
import type { OutputStream } from '@rolecall/protocol/output-frame';
import type { Command, Completed, Host, PendingRestart } from '@rolecall/resources';

/** Identifies a command: `ASSIGNMENT#INDEX.N` for a resource's Nth command, or an ad-hoc command's id. */
export type CommandId = string;

/** Called for each chunk of output, in order within its stream. `offset` is the chunk's byte position in the stream. */
export type OnOutput = (piece: {
  readonly of: CommandId;
  readonly stream: OutputStream;
  readonly offset: number;
  readonly bytes: Uint8Array;
}) => void;

/** A command that an operator may be attached to. */
export interface OperatorCommand extends Command {
  /** Set if the operator types into the command. Holds the terminal size, if it has a terminal. */
  readonly interactive?: TerminalSize | undefined;
  /**
   * The output may have any length, and is read through `spoolOf`. `onOutput` then carries no bytes, and only signals
   * that there may be more.
   */
  readonly streamed?: boolean | undefined;
  /** Spool to memory if the disk is nearly full, so that the command can be used to free up space. */
  readonly worksOnFullDisk?: boolean | undefined;
}

/** How a command ended, and how its spooled output differs from what it wrote. */
export interface CommandResult extends Completed {
  /** The error that kept some output from being spooled. */
  readonly outputLost?: string | undefined;
  /** The number of bytes omitted because the output was longer than its spool. */
  readonly omittedBytes?: number | undefined;
  readonly redacted?: boolean | undefined;
}

/** One stream of a streamed command. Offsets count from the start of the stream. */
export interface StreamSpool {
  /** Returns the range of offsets that is currently spooled. */
  range(): { readonly start: number; readonly end: number };
  /** Returns no bytes at the end of the stream. */
  read(offset: number, maxBytes: number): Uint8Array;
  /** Frees output that has been delivered, which lets a paused program continue. */
  discardBefore(offset: number): void;
}

/** The outcome of a command that a previous agent started. `lost` means that its unit is gone and left no result. */
export type Settled = { readonly is: 'ended'; readonly completed: CommandResult } | { readonly is: 'lost' };

/**
 * Runs commands in transient systemd units, so that they outlive the agent. A runner in each unit spools the output and
 * result, redacts secrets, and enforces the deadline even if no agent is running.
 */
export interface Commands {
  /** Starts a command and waits for it to end. Values in `hide` are redacted from its output. */
  run(id: CommandId, command: OperatorCommand, hide: readonly string[], onOutput: OnOutput): Promise<CommandResult>;
  /** Returns the ids of the running and finished commands of a unit of work, until they are forgotten. */
  startedFor(work: string): Promise<readonly CommandId[]>;
  /** Waits for a command that a previous agent started, streams its output, and returns its outcome. */
  settle(id: CommandId, onOutput: OnOutput): Promise<Settled>;
  /** Replays a command's spooled output from an offset, for a controller that missed some. */
  replay(id: CommandId, stream: OutputStream, from: number, onOutput: OnOutput): Promise<void>;
  /** Returns the spool of a streamed command. Without this method, commands are not streamed. */
  spoolOf?(id: CommandId, stream: OutputStream): StreamSpool;
  /** Returns the path of an interactive command's input socket, which may not exist yet. */
  keyboardOf(id: CommandId): string;
  /**
   * Sends SIGTERM to the command's process group, and kills it after 10 s. An `uninterruptible` command keeps running.
   */
  cancel(id: CommandId): Promise<void>;
  /** Deletes the spools of all commands of a unit of work. */
  forget(work: string): Promise<void>;
}

/** Persistent record of pending service restarts, reloads and triggered commands. */
export interface PendingRestartLedger {
  /**
   * Durably records a pending action before the triggering resource is written. It stays pending even after a crash.
   */
  expect(service: string, action: PendingRestart['action'], because: string): Promise<void>;
  /** Records that the resource was written. A service that starts after this point has seen the change. */
  confirm(service: string, because: string): Promise<void>;
  /** Cancels the pending action because the resource was not written after all. */
  withdraw(service: string, because: string): Promise<void>;
}

/** Creates a `Host` for one resource. Its commands are named after the work's id, and their output is streamed. */
export type HostFor = (work: {
  readonly id: string;
  readonly hide: readonly string[];
  readonly onOutput: OnOutput;
}) => Host;
