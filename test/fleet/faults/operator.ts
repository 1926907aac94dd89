import { setTimeout as pause } from 'node:timers/promises';
import type { CommandOptions } from '@rolecall/lab/command';
import type { TrialCluster } from './cluster.ts';
import type { Cluster } from './subject.ts';

/** A command that takes longer counts as a run that never ends. */
const COMMAND_MS = 20 * 60_000;
const ATTEMPTS = 8;
const RETRY_MS = 10_000;
const MOUNT = /\bmount (the |its? |\/)/i;
const APPLY_INSTEAD = 'that run cannot be rolled back';

/** How a `controller` command ended. */
export interface Outcome {
  readonly exitCode: number;
  readonly output: string;
}

/**
 * The complete commands that a message advises. Commands with a placeholder are left out, and so are those with which
 * an operator gives up or accepts a loss, such as `locks release` and `jobs done`.
 */
export function advisedCommands(output: string, hosts: readonly string[]): readonly (readonly string[])[] {
  const recipes = output.matchAll(/controller replace ([\w-]+@([\w-]+))(?: ([\w[<-]+))?/g);
  // A restore's warning names a job only as an example.
  const jobs = output.matchAll(/(?<!for example: )controller jobs retry ([\w.@-]*\w)/g);
  return [
    ...[...jobs].map(([, job = '']) => ['jobs', 'retry', job]),
    ...[...recipes].flatMap(([, member = '', host = '', next = '']) =>
      !hosts.includes(host) || /^[A-Z<]/.test(next)
        ? []
        : [['replace', member, ...(hosts.includes(next) ? [next] : []), '-y']],
    ),
  ];
}

/** Runs a command. If a half-finished apply makes it ask for a version, runs it again with the current site. */
export async function runChoosingVersion({ fleet, site }: Cluster, words: readonly string[], options: CommandOptions) {
  const result = await fleet.cli(words, options);
  return result.stderr.includes('choose the version with --site')
    ? fleet.cli([...words, '--site', site], options)
    : result;
}

/** Uses Rolecall as a person would who knows nothing but what its messages say. */
export class Operator {
  readonly #cluster: TrialCluster;
  readonly #log: (line: string) => void;

  constructor(cluster: TrialCluster, log: (line: string) => void) {
    this.#cluster = cluster;
    this.#log = log;
  }

  async run(words: readonly string[], options: CommandOptions = {}): Promise<Outcome> {
    this.#log(`controller ${words.join(' ')}`);
    const { exitCode, stdout, stderr } = await runChoosingVersion(this.#cluster, words, {
      timeoutMs: COMMAND_MS,
      ...options,
    });
    const output = `${stderr}${stdout}`;
    this.#log(exitCode === 0 ? 'exit 0' : `exit ${exitCode}\n${output.split('\n').slice(-40).join('\n')}`);
    return { exitCode, output };
  }

  /** Returns a command's plan as JSON. It is refused until the cluster has noticed a member that was just switched off. */
  async preview(words: readonly string[]): Promise<string> {
    for (let attempt = 1; ; attempt++) {
      const { exitCode, output } = await this.run([...words, '--check', '--json']);
      // 8: a host is offline.
      if (exitCode === 0 || exitCode === 8) return output;
      if (attempt === ATTEMPTS)
        throw new Error(`controller ${words.join(' ')} is refused before any fault:\n${output}`);
      await pause(RETRY_MS);
    }
  }

  /** Runs a command until it succeeds, and follows its advice in between. `first` is an attempt that was already made. */
  async complete(words: readonly string[], first?: Outcome): Promise<Outcome> {
    let outcome = first ?? (await this.run(words));
    for (let attempt = 1; outcome.exitCode !== 0; attempt++) {
      if (attempt === ATTEMPTS) {
        throw new Error(`controller ${words.join(' ')} still fails after following its advice:\n${outcome.output}`);
      }
      // The harness edits the site before it rolls back.
      if (outcome.output.includes(APPLY_INSTEAD)) return this.complete(['apply', this.#cluster.site, '-y']);
      await this.#cluster.settle();
      // The first retry comes before any advice, because the fault that caused the message has ended since.
      if (attempt > 1) await this.#follow(outcome.output, words);
      await pause(RETRY_MS);
      outcome = await this.run(words);
    }
    return outcome;
  }

  /** Mounts a volume that is away, if the failed command or else a plan advises it. Returns whether it did. */
  async #mountIfAdvised(output: string): Promise<boolean> {
    const cluster = this.#cluster;
    const host = cluster.hosts.find(({ name }) => cluster.disk(name).isAway);
    if (host === undefined) return false;
    if ((await cluster.subject.health(cluster).catch(String)) === true) {
      throw new Error(`${cluster.subject.use} is running on ${host.name} without its volume`);
    }
    if (!MOUNT.test(output) && !MOUNT.test((await this.run(['plan', cluster.site])).output)) return false;
    this.#log(`following the advice to mount the volume of ${host.name}`);
    await cluster.disk(host.name).mountAgain();
    // An unfinished procedure may keep the unit from starting. The next command then reports that.
    await host.exec(['systemctl', 'start', cluster.subject.unit]);
    return true;
  }

  async #follow(output: string, failed: readonly string[], depth = 2): Promise<void> {
    if (await this.#mountIfAdvised(output)) return;
    for (const { when, follow } of this.#cluster.subject.advice ?? []) {
      const match = when.exec(output);
      if (match === null) continue;
      this.#log(`following the advice "${match[0]}"`);
      await follow(this.#cluster, match);
      return;
    }
    const hosts = this.#cluster.hosts.map(({ name }) => name);
    const advised = advisedCommands(output, hosts).find((words) => words[0] !== failed[0] || words[1] !== failed[1]);
    if (advised === undefined) return;
    const outcome = await this.run(advised);
    if (outcome.exitCode !== 0 && depth > 1) await this.#follow(outcome.output, advised, depth - 1);
  }
}
