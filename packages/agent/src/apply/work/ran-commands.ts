import type { RanCommand } from '@rolecall/protocol';
import { shellLine } from '@rolecall/protocol/shell-quote';
import type { Command, Host } from '@rolecall/resources';
import { redact } from '../../fault.ts';
import type { HostFor } from '../../host/contract.ts';

/** Limits for one report: the number of commands, and the length of each. */
const MAX_COMMANDS = 10;
const MAX_COMMAND_LENGTH = 500;
/** Some work, such as a renewal, never collects its commands. The oldest entries are evicted beyond this limit. */
const MAX_ENTRIES = 200;

/** Records the commands that run for each work ID, until they are collected for its report. */
export class RanCommands {
  readonly #ran = new Map<string, RanCommand[]>();

  /** Wraps a host so that its commands are recorded. */
  noting(host: Host, { id, hide }: Pick<Parameters<HostFor>[0], 'id' | 'hide'>): Host {
    const run = async (command: Command) => {
      const started = performance.now();
      try {
        return await host.run(command);
      } finally {
        this.#record(id, {
          command: formatCommand(command, hide).slice(0, MAX_COMMAND_LENGTH),
          durationMs: Math.round(performance.now() - started),
        });
      }
    };
    return { ...host, run };
  }

  /** Returns and clears the commands recorded for `work`. */
  take(work: string): readonly RanCommand[] {
    const ran = this.#ran.get(work) ?? [];
    this.#ran.delete(work);
    return ran;
  }

  #record(work: string, command: RanCommand): void {
    const ran = this.#ran.get(work) ?? [];
    if (ran.length < MAX_COMMANDS) ran.push(command);
    this.#ran.set(work, ran);
    const [oldest] = this.#ran.keys();
    if (this.#ran.size > MAX_ENTRIES && oldest !== undefined) this.#ran.delete(oldest);
  }
}

const formatCommand = ({ argv, next = [] }: Command, hide: readonly string[]): string =>
  [argv, ...next].map((args) => shellLine(args, (text) => redact(text, hide))).join('; ');
