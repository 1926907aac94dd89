import type { TerminalSize } from '@rolecall/protocol';
import type { OutputStream } from '@rolecall/protocol/output-frame';
import type { Command, Completed, Host, Owed } from '@rolecall/resources';

/** Names one command of one piece of work: `ASSIGNMENT#INDEX.N` for a resource's Nth command, or an ad-hoc command's id. */
export type CommandId = string;

/** Called for every piece of output, in order within its stream; `offset` counts the bytes of the stream before it. */
export type OnOutput = (piece: {
  readonly of: CommandId;
  readonly stream: OutputStream;
  readonly offset: number;
  readonly bytes: Uint8Array;
}) => void;

/** A command of which an operator may be the other end. */
export interface OperatorsCommand extends Command {
  /** He types into it while it runs; the size of its terminal, where it has one. */
  readonly interactive?: TerminalSize | undefined;
  /** The output may have any length, and is read through `spoolOf`. `onOutput` only signals, without bytes, that there may be more. */
  readonly streamed?: boolean | undefined;
  /** Spools in memory if the disk is nearly full, so that the command can be used to free it. */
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
  /** The offsets between which output is currently spooled. */
  range(): { readonly start: number; readonly end: number };
  /** Returns no bytes at the end of the stream. */
  read(offset: number, maxBytes: number): Uint8Array;
  /** Frees output that has been delivered, which lets a paused program continue. */
  discardBefore(offset: number): void;
}

/** How a command that was started before the agent's own start ended. `lost`: its unit is gone and left no result. */
export type Settled = { readonly is: 'ended'; readonly completed: CommandResult } | { readonly is: 'lost' };

/**
 * Commands in transient systemd units: they outlive the agent. A runner in the unit writes output and result to a spool, hides
 * secrets in what it writes, and keeps the deadline also when no agent is there.
 */
export interface Commands {
  /** Starts a command and waits for its end. `hide` are values that must not appear in its output. */
  run(id: CommandId, command: OperatorsCommand, hide: readonly string[], onOutput: OnOutput): Promise<CommandResult>;
  /** Says whether more commands may follow those at hand: a runner is then started ahead of them. */
  keepSpare?(isWanted: boolean): void;
  /** Ends the runner that waits for a command, and starts no other. */
  dismissSpare?(): void;
  /** Ids of commands of this piece of work that were started and not forgotten, running or ended. */
  startedFor(work: string): Promise<readonly CommandId[]>;
  /** Waits for a command that a former agent started, streams what it wrote from `from` on, and says how it ended. */
  settle(id: CommandId, onOutput: OnOutput): Promise<Settled>;
  /** Output of a command again, from an offset, out of its spool: for a controller that missed some. */
  replay(id: CommandId, stream: OutputStream, from: number, onOutput: OnOutput): Promise<void>;
  /** The spool of a streamed command. Without this method, commands are not streamed. */
  spoolOf?(id: CommandId, stream: OutputStream): StreamSpool;
  /** The socket on which an interactive command takes what is typed; it may not be there yet. */
  keyboardOf(id: CommandId): string;
  /** Ends it politely (SIGTERM to its group), after 10 s for good; one that is `uninterruptible` goes on. */
  cancel(id: CommandId): Promise<void>;
  /** Drops the spool of every command of this piece of work. */
  forget(work: string): Promise<void>;
}

/** What is owed to services (restarts, reloads) and to commands, on disk. */
export interface OwedLedger {
  /** Written and synced before the resource that asks for it is touched; counts as owed whatever happens then. */
  expect(service: string, action: Owed['action'], because: string): Promise<void>;
  /** The resource was written: a service that starts after this moment has seen it. */
  confirm(service: string, because: string): Promise<void>;
  /** The resource was not written after all. */
  withdraw(service: string, because: string): Promise<void>;
}

/** A host for one resource's work: the effects of `Host`, with its commands named after the work and its output streamed. */
export type HostFor = (work: {
  readonly id: string;
  readonly hide: readonly string[];
  readonly onOutput: OnOutput;
}) => Host;
