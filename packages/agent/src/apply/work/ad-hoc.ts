import type { Fault, ReportOf, ToAgentOf } from '@rolecall/protocol';
import { AgentError, messageOf } from '../../error.ts';
import { faultOf } from '../../fault.ts';
import type { CommandResult, OnOutput } from '../../host/contract.ts';
import type { WorkDeps } from './deps.ts';
import { type FrameLink, OutputStreams } from './output-streams.ts';

type CommandMessage = ToAgentOf<'command'>;
type End = Omit<ReportOf<'command'>, 'report' | 'command'>;

/** Maximum number of concurrent ad-hoc commands. They run alongside assignments. */
const MAX_CONCURRENT = 16;
/** The output of this many finished commands stays on the host. */
const SPOOLS_KEPT = 32;

/** Runs operators' ad-hoc commands. Each starts at most once, and its result is reported even if the agent restarts. */
export class AdHocCommands {
  readonly #parts: WorkDeps;
  readonly #link: FrameLink;
  readonly #streams = new Map<string, OutputStreams>();

  constructor(parts: WorkDeps, link: FrameLink) {
    this.#parts = parts;
    this.#link = link;
  }

  /** Reattaches to the commands that a previous agent started. */
  resume(): void {
    for (const message of this.#parts.journal.state.commands) this.#guard(this.#reattach(message));
  }

  take(message: CommandMessage): void {
    const { commands, endedCommands } = this.#parts.journal.state;
    const id = message.command;
    if (endedCommands.includes(id) || commands.some((running) => running.command === id)) return;
    this.#guard(
      commands.length < MAX_CONCURRENT
        ? this.#run(message)
        : this.#report(id, { exitCode: null, signal: null, fault: BUSY }),
    );
  }

  /** Stops a command as if its terminal had been closed. */
  hangUp(id: string): void {
    const { journal, commands, log } = this.#parts;
    if (!journal.state.commands.some(({ command }) => command === id)) return;
    // If this fails, the controller repeats the request.
    commands
      .cancel(id)
      .catch((error: unknown) => log('warning', `failed to cancel a command: ${messageOf(error)}`, { id }));
  }

  acknowledge(message: ToAgentOf<'outputRead'>): void {
    this.#streams.get(message.command)?.acknowledge(message);
  }

  reconnected(): void {
    for (const streams of this.#streams.values()) streams.reconnected();
  }

  async #run(message: CommandMessage): Promise<void> {
    const { journal, commands, binding } = this.#parts;
    const { command: id, argv, tty, timeoutMs, interactive } = message;
    journal.append({ is: 'command', message });
    await journal.sync();
    await this.#follow(message, (onOutput, streamed) => {
      const command = { argv, tty, timeoutMs, interactive, streamed, worksOnFullDisk: true };
      return commands.run(id, command, binding.known.values(), onOutput);
    });
  }

  #reattach(message: CommandMessage): Promise<void> {
    const { commands } = this.#parts;
    const id = message.command;
    return this.#follow(message, async (onOutput) => {
      const started = await commands.startedFor(id);
      const settled = started.includes(id) ? await commands.settle(id, onOutput) : undefined;
      if (settled?.is === 'ended') return settled.completed;
      const reason = settled === undefined ? 'was not started' : 'was interrupted, outcome unknown';
      throw new AgentError('interrupted', `the command ${reason}`);
    });
  }

  /** Forwards the output of a command, and reports its end. A streamed command ends only when its output is delivered. */
  async #follow(
    message: CommandMessage,
    wait: (onOutput: OnOutput, streamed: boolean) => Promise<CommandResult>,
  ): Promise<void> {
    const id = message.command;
    using streams = this.#openStreams(message);
    const counted = new Counted(this.#parts.binding.onOutput);
    const onOutput: OnOutput = streams === undefined ? counted.pass : ({ stream }) => streams.notify(stream);
    const end = await wait(onOutput, streams !== undefined).then(
      (result) => endOf(message, result),
      (thrown: unknown): End => ({ exitCode: null, signal: null, fault: faultOf(thrown) }),
    );
    const bytes = (await streams?.drain()) ?? counted.bytes;
    this.#streams.delete(id);
    await this.#report(id, { ...end, bytes });
    // Other commands keep their spool for a while, because the controller may still ask for their output.
    if (streams !== undefined) await this.#forget(id);
  }

  #openStreams({ command: id, window, tty }: CommandMessage): OutputStreams | undefined {
    const { commands } = this.#parts;
    const spoolOf = commands.spoolOf?.bind(commands);
    if (window === undefined || tty || spoolOf === undefined) return undefined;
    const streams = new OutputStreams(id, window, this.#link, (stream) => spoolOf(id, stream));
    this.#streams.set(id, streams);
    return streams;
  }

  async #report(command: string, end: End): Promise<void> {
    const { journal } = this.#parts;
    const expired = journal.state.endedCommands.at(-SPOOLS_KEPT);
    journal.report({ report: 'command', command, ...end });
    await journal.sync();
    if (expired !== undefined) await this.#forget(expired);
  }

  async #forget(id: string): Promise<void> {
    const { commands, log } = this.#parts;
    await commands
      .forget(id)
      .catch((error: unknown) => log('warning', `could not delete a command's output: ${messageOf(error)}`, { id }));
  }

  #guard(done: Promise<void>): void {
    done.catch(this.#parts.onFatal);
  }
}

function endOf(message: CommandMessage, result: CommandResult): End {
  const { exitCode, signal, redacted } = result;
  const fault = errorOf(message, result);
  return { exitCode, signal, ...(fault === undefined ? {} : { fault }), ...(redacted === true ? { redacted } : {}) };
}

function errorOf({ timeoutMs }: CommandMessage, result: CommandResult): Fault | undefined {
  if (result.timedOut) {
    return faultOf(new AgentError('timed_out', `the command timed out after ${timeoutMs} ms and was stopped`));
  }
  if (result.outputLost !== undefined) {
    const message = `the output is incomplete: the host could not spool it (${result.outputLost}).`;
    return { code: 'output_incomplete', message };
  }
  if (result.omittedBytes === undefined) return undefined;
  return {
    code: 'output_incomplete',
    message: `the output is incomplete: ${result.omittedBytes} bytes did not fit into the host's spool.`,
    hint: 'Run without --tty for unlimited output.',
  };
}

/** Forwards output and counts its bytes. */
class Counted {
  readonly #lengths = new Map<string, number>();
  readonly pass: OnOutput;

  constructor(onOutput: OnOutput) {
    this.pass = (chunk) => {
      this.#lengths.set(chunk.stream, chunk.offset + chunk.bytes.length);
      onOutput(chunk);
    };
  }

  get bytes(): number {
    return [...this.#lengths.values()].reduce((sum, length) => sum + length, 0);
  }
}

const BUSY = faultOf(new AgentError('busy', `this host is already running ${MAX_CONCURRENT} commands`));
