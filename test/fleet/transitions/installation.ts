import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { LabHost } from '../../lab/lab.ts';
import { type Fleet, startFleet } from '../harness/fleet.ts';
import { type Choice, paramsOf, sourceOf, withValues } from './params.ts';
import type { Observation, Server, Subject } from './subject.ts';

/** Inside the repository, so that the site's imports resolve. */
export const FILES = join(import.meta.dirname, '../../../.cache/transitions');
const COMMAND_MS = 20 * 60_000;

/** One role on a host of its own. */
export class Installation implements Server, AsyncDisposable {
  readonly fleet: Fleet;
  readonly host: LabHost;
  readonly site: string;
  readonly #subject: Subject;
  readonly #logFile: string;

  private constructor(name: string, subject: Subject, fleet: Fleet) {
    this.fleet = fleet;
    this.host = fleet.host('h1');
    this.site = join(FILES, name, 'site.ts');
    this.#subject = subject;
    this.#logFile = join(FILES, name, 'log');
  }

  static async start(name: string, subject: Subject): Promise<Installation> {
    mkdirSync(join(FILES, name), { recursive: true });
    await using cleanup = new AsyncDisposableStack();
    const fleet = cleanup.use(
      await startFleet({
        hosts: ['h1'],
        cachedPackages: subject.cachedPackages ?? [],
        ...(subject.suite && { suite: subject.suite }),
      }),
    );
    await subject.prepare?.(fleet);
    cleanup.move();
    return new Installation(name, subject, fleet);
  }

  log(text: string): void {
    appendFileSync(this.#logFile, `${new Date().toISOString().slice(11, 19)} ${text}\n`);
  }

  async attempt(...args: readonly string[]): Promise<{ exitCode: number; output: string }> {
    const { exitCode, stdout, stderr } = await this.fleet.cli(args, { timeoutMs: COMMAND_MS });
    this.log(`controller ${args.join(' ')}: exit ${exitCode}\n${stderr}${stdout}`);
    return { exitCode, output: stderr + stdout };
  }

  readonly controller = async (...args: readonly string[]): Promise<string> => {
    const { exitCode, output } = await this.attempt(...args);
    if (exitCode !== 0) throw new Error(`controller ${args.join(' ')} ended with ${exitCode}:\n${output}`);
    return output;
  };

  async edit(choice: Choice, values = {}): Promise<void> {
    const params = withValues(paramsOf(this.#subject, choice), values);
    writeFileSync(this.site, await this.#subject.site(sourceOf(params), this.fleet));
  }

  async apply(choice: Choice): Promise<string> {
    await this.edit(choice);
    return this.#subject.apply?.(this) ?? this.controller('apply', this.site, '-y');
  }

  /** Replaces the lab's addresses, so that installations can be compared. */
  async observe(): Promise<Observation> {
    const subnet = this.host.address.replace(/\d+$/, '');
    const observed = Object.entries(await this.#subject.observe(this));
    return Object.fromEntries(observed.map(([name, value]) => [name, value.replaceAll(subnet, 'LAB.')]));
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.fleet.remove();
  }
}
