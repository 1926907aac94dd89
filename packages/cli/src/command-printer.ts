import { once } from 'node:events';
import type { CommandEvent } from '@rolecall/protocol';
import type { Context } from './context.ts';
import { EXIT } from './exit.ts';
import { describeFault } from './print-error.ts';
import { PrefixedLines } from './views/prefixed-lines.ts';

/** `lines` prefixes each line with its host, `raw` prints the bytes unchanged, and `jsonl` prints the events. */
export type OutputFormat = 'lines' | 'raw' | 'jsonl';

type LastEvent = Extract<CommandEvent, { is: 'ended' | 'unreachable' | 'unhealthy' | 'skipped' }>;

const BINARY = 'The output is not UTF-8 text, and was altered. Use --raw to get it unchanged.';
const REDACTED = 'The output was altered: the value of a secret was replaced with ***.';

/** Prints the events of `controller run`, respecting backpressure from the output streams. */
export class CommandPrinter {
  readonly #context: Pick<Context, 'stdout' | 'stderr'>;
  readonly #format: OutputFormat;
  readonly #lines: Readonly<Record<'stdout' | 'stderr', PrefixedLines>>;

  constructor(context: Pick<Context, 'stdout' | 'stderr'>, format: OutputFormat) {
    this.#context = context;
    this.#format = format;
    this.#lines = { stdout: new PrefixedLines({ isData: !context.stdout.isTTY }), stderr: new PrefixedLines() };
  }

  /** Prints an event and returns the bits that it contributes to the exit status. */
  async print(event: CommandEvent): Promise<number> {
    if (this.#format === 'jsonl') await this.#write('stdout', `${JSON.stringify(event)}\n`);
    if (event.is === 'started') return EXIT.success;
    if (event.is !== 'output') return this.#end(event);
    if (this.#format === 'jsonl') return EXIT.success;
    const target = event.stream === 'stderr' ? 'stderr' : 'stdout';
    const bytes = Buffer.from(event.bytes, 'base64');
    // Never let a host send escape sequences to the operator's terminal.
    const isRaw = this.#format === 'raw' && !this.#context[target].isTTY;
    await this.#write(target, isRaw ? bytes : this.#lines[target].add(event.host, bytes));
    return EXIT.success;
  }

  async #end(event: LastEvent): Promise<number> {
    const { text, isBinary } = this.#lines.stdout.end(event.host);
    await this.#write('stdout', text);
    await this.#write('stderr', this.#lines.stderr.end(event.host).text);
    const problems = [
      ...failureOf(event),
      ...(isBinary && !this.#context.stdout.isTTY ? [BINARY] : []),
      ...(this.#format === 'raw' && event.is === 'ended' && event.redacted ? [REDACTED] : []),
    ];
    if (this.#format !== 'jsonl') {
      await this.#write('stderr', problems.map((problem) => `${event.host} | ${problem}\n`).join(''));
    }
    if (event.is === 'unreachable') return EXIT.hostUnreachable;
    return problems.length > 0 ? EXIT.hostFailed : EXIT.success;
  }

  async #write(target: 'stdout' | 'stderr', data: string | Uint8Array): Promise<void> {
    const stream = this.#context[target];
    if (data.length === 0 || stream.write(data) || stream.errored) return;
    // `main` handles the errors of both streams.
    await once(stream, 'drain').catch(() => {});
  }
}

function failureOf(event: LastEvent): readonly string[] {
  if (event.is === 'unreachable') return [`unreachable: ${event.reason}`];
  if (event.is === 'skipped') return [`skipped: ${event.reason}`];
  if (event.is === 'unhealthy') return [describeFault(event.fault)];
  if (event.fault !== null) return [describeFault(event.fault)];
  if (event.signal !== null) return [`killed by ${event.signal}`];
  return event.exitCode === 0 ? [] : [`exit code ${event.exitCode}`];
}
