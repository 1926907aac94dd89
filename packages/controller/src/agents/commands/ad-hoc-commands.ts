import { randomUUID } from 'node:crypto';
import type { CommandEvent, HostName, Input, OutputChunk, OutputStream, Report } from '@rolecall/protocol';
import { REVISION_OF_STREAMING } from '@rolecall/protocol/limits';
import { shellLine } from '@rolecall/protocol/shell-quote';
import type { Secrets } from '../../auth/secrets/secrets.ts';
import type { Blobs } from '../../content/blobs/blobs.ts';
import type { Caller } from '../../contract/handler.ts';
import type { HubListener } from '../../contract/hub.ts';
import type { Services } from '../../contract/services.ts';
import { whyOffline } from '../../contract/why-offline.ts';
import { candidatesFor } from '../../query/names-only.ts';
import { UNDECIDED } from '../../query/refuse-undecided.ts';
import { classifyHosts } from '../../query/select.ts';
import { addCommand, endCommand } from '../../store/commands/commands.ts';
import { afterCommit, commitBatched, type StoreWrite } from '../../store/core/commit.ts';
import { CommandFeed } from './command-feed.ts';
import { CommandReader } from './command-reader.ts';

/** Extra time, beyond the command's timeout, for a disconnected host to reconnect before it counts as unreachable. */
const GRACE_MS = 60_000;
/** How much of a stream may be sent ahead of the reader. The hosts of one call share `ALL_WINDOWS_BYTES`. */
const MAX_WINDOW_BYTES = 4 * 1024 * 1024;
const MIN_WINDOW_BYTES = 64 * 1024;
const ALL_WINDOWS_BYTES = 32 * 1024 * 1024;
/** Id prefix for streamed commands, so that their output is still acknowledged after a controller restart. */
const STREAMED_PREFIX = 'streamed-';

type Command = Omit<Input<'command.run'>, 'where' | 'rollout'>;

type RunOn = (hosts: readonly HostName[]) => AsyncIterable<CommandEvent>;
/** Decides when the command runs on which hosts. */
type Schedule = (
  hosts: readonly HostName[],
  runOn: RunOn,
) => AsyncIterable<CommandEvent> | Promise<AsyncIterable<CommandEvent>>;

interface RunOptions extends Pick<Caller, 'operator' | 'signal'> {
  /** The arguments with secrets redacted, for storing. */
  readonly shown: readonly string[];
  /** Whether the command ends only after all of its output has been read. Omit for commands that stop the agent. */
  readonly needsAllOutput?: boolean;
}

interface Parts extends Pick<Services, 'audit' | 'database' | 'hub'> {
  readonly blobs: Pick<Blobs, 'lend'>;
  readonly secrets: Pick<Secrets, 'hide'>;
}

/** Runs ad hoc commands on many hosts concurrently, and streams their events to the caller. */
export class AdHocCommands implements HubListener {
  readonly #parts: Parts;
  readonly #open = new Map<string, { readonly feed: CommandFeed; readonly reader: CommandReader }>();

  constructor(parts: Parts) {
    this.#parts = parts;
    parts.hub.listen(this);
  }

  /** By default, the command starts on all hosts at once. */
  async *run(
    input: Input<'command.run'>,
    { operator, reach, visible, signal }: Caller,
    schedule: Schedule = (hosts, runOn) => runOn(hosts),
  ): AsyncIterable<CommandEvent> {
    const { audit, secrets, database, hub } = this.#parts;
    const { fitting, unknown } = await classifyHosts(
      database,
      hub.isLinked,
      input.where,
      candidatesFor(input.where, visible),
    );
    const hosts = fitting.map(({ host }) => host.name);
    reach?.check(hosts);
    // A secret in the arguments is visible to processes on the host, but at least keep it out of the controller's
    // records.
    const commandLine = shellLine(input.argv, (text) => secrets.hide(text));
    await audit.record({ operator, verb: 'command.run', subject: `${hosts.join(',')}: ${commandLine}` });
    const shown = input.argv.map((arg) => secrets.hide(arg));
    using _loan = input.artifact === undefined ? undefined : this.#parts.blobs.lend(hosts, input.artifact);
    // The schedule may refuse the request, and an error can only be sent before the first event.
    const events = await schedule(hosts, (some) =>
      this.on(some, input, { operator, signal, shown, needsAllOutput: true }),
    );
    for (const host of unknown.filter((name) => reach?.has(name) ?? true)) {
      yield { is: 'unreachable', host, reason: UNDECIDED };
    }
    yield* events;
  }

  /** Runs a command on the given hosts. */
  async *on(hosts: readonly HostName[], input: Command, options: RunOptions): AsyncIterable<CommandEvent> {
    const reader = new CommandReader(input.timeoutMs, GRACE_MS);
    const window = Math.min(MAX_WINDOW_BYTES, Math.max(MIN_WINDOW_BYTES, Math.floor(ALL_WINDOWS_BYTES / hosts.length)));
    const ids: string[] = [];
    const onAbort = (): void => reader.close();
    options.signal.addEventListener('abort', onAbort);
    // The commands are stored in one commit, and each is sent once it is stored.
    const starts = hosts.map((host) => this.#start(host, { ...input, window }, options, reader, ids));
    try {
      yield* await Promise.all(starts);
      if (!options.signal.aborted) yield* reader.events();
    } finally {
      options.signal.removeEventListener('abort', onAbort);
      await Promise.allSettled(starts);
      for (const id of ids) {
        this.#open.get(id)?.feed.abandon();
        this.#open.delete(id);
      }
    }
  }

  linked(): void {}
  unlinked(): void {}

  report(_: HostName, report: Report): readonly StoreWrite[] {
    if (report.report !== 'command') return [];
    // Output in the same transaction is announced after the commit, and belongs before the end.
    const announce = afterCommit(() => {
      const open = this.#open.get(report.command);
      open?.feed.end(report);
      open?.reader.notify(open.feed);
    });
    return [endCommand(report.command, report), announce];
  }

  output(host: HostName, chunk: OutputChunk): void {
    const open = this.#open.get(chunk.of);
    if (open === undefined) this.#discard(host, chunk);
    open?.feed.receive(chunk);
    open?.reader.notify(open.feed);
  }

  outputSkipped(host: HostName, chunk: OutputChunk): void {
    const open = this.#open.get(chunk.of);
    if (open === undefined) this.#discard(host, chunk);
    else open.feed.acknowledgeAgain(chunk.stream);
  }

  /** Acknowledges the output of a streamed command whose reader has gone, so that the command does not block. */
  #discard(host: HostName, { of, stream, offset, bytes }: OutputChunk): void {
    if (of.startsWith(STREAMED_PREFIX)) this.#acknowledge(host, of, stream, offset + bytes.length);
  }

  #acknowledge(host: HostName, command: string, stream: OutputStream, bytes: number): void {
    this.#parts.hub.send(host, { type: 'outputRead', command, stream, bytes });
  }

  #canStream(host: HostName): boolean {
    return (this.#parts.hub.revisionOf(host) ?? 0) >= REVISION_OF_STREAMING;
  }

  async #start(
    host: HostName,
    { argv, tty, timeoutMs, window }: Command & { readonly window: number },
    { operator, shown, signal, needsAllOutput = false }: RunOptions,
    reader: CommandReader,
    ids: string[],
  ): Promise<CommandEvent> {
    const { database, hub } = this.#parts;
    const isStreamed = needsAllOutput && !tty && this.#canStream(host);
    const id = `${isStreamed ? STREAMED_PREFIX : ''}${randomUUID()}`;
    await commitBatched(database, addCommand({ id, host, operator, argv: shown }));
    const message = { type: 'command', command: id, argv, tty, timeoutMs, ...(isStreamed ? { window } : {}) } as const;
    if (signal.aborted || !hub.send(host, message)) {
      await commitBatched(database, endCommand(id, { exitCode: null, signal: null }));
      return {
        is: 'unreachable',
        host,
        reason: signal.aborted ? 'cancelled before it was sent' : whyOffline(hub, host, 'it'),
      };
    }
    const acknowledge = isStreamed ? this.#acknowledge.bind(this, host, id) : undefined;
    const feed = new CommandFeed({ database, host, id, acknowledge, needsAllOutput });
    ids.push(id);
    this.#open.set(id, { feed, reader });
    reader.add(feed);
    return { is: 'started', host };
  }
}
