import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { Stats } from './agents/stats.ts';
import { queryBenchProcess } from './ask-process.ts';

const PROGRAM = join(import.meta.dirname, 'agents/main.ts');
/** Enough heap for 10,000 agents, each with its own TLS context. */
const HEAP_MIB = 6_000;
export const AGENTS_PER_PROCESS = 10_000;

export interface AgentsOptions {
  /** Directory for the control socket. */
  readonly folder: string;
  readonly port: number;
  /** Paths of the CA certificate and of the agents' identities (one per line). */
  readonly ca: string;
  readonly identities: string;
  readonly count: number;
  /** Omits package lists and details, which take long to store and are only needed for queries. */
  readonly factsOnly?: boolean;
}

/** Manages the processes that run the simulated agents. */
export class Agents {
  readonly #options: AgentsOptions;
  readonly #processes: readonly ChildProcess[];

  constructor(options: AgentsOptions) {
    this.#options = options;
    const { port, ca, identities, factsOnly = false } = options;
    const shards = Math.ceil(options.count / AGENTS_PER_PROCESS);
    this.#processes = Array.from({ length: shards }, (_, shard) =>
      fork(PROGRAM, [this.#socket(shard), port, ca, identities, shard, shards, factsOnly].map(String), {
        execArgv: [`--max-old-space-size=${HEAP_MIB}`],
      }),
    );
  }

  /** Returns the statistics since the last reset. */
  async stats(path: '/' | '/reset' = '/'): Promise<Stats> {
    const shards = await Promise.all(
      this.#processes.map((_, shard) => queryBenchProcess<Stats>(this.#socket(shard), path)),
    );
    return shards.reduce((sum, shard) => sum.add(shard), new Stats());
  }

  /**
   * Waits until all agents are connected, and there have been `welcomes` new sessions since the last reset.
   * @throws Error on timeout
   */
  async linked(timeoutS: number, welcomes = 0): Promise<Stats> {
    const end = performance.now() + timeoutS * 1_000;
    let stats: Stats | undefined;
    while (performance.now() < end) {
      stats = await this.stats().catch(() => undefined);
      if (stats?.linked === this.#options.count && stats.welcomes.length >= welcomes) return stats;
      const exit = this.#processes.map((child) => child.exitCode ?? child.signalCode).find((code) => code !== null);
      if (exit !== undefined) throw new Error(`an agents' process exited with ${exit}`);
      await pause(250);
    }
    const { linked = 0, failed = {}, ended = {} } = stats ?? {};
    const reasons = JSON.stringify({ failed, ended });
    throw new Error(`${linked} of ${this.#options.count} agents had connected after ${timeoutS} s: ${reasons}`);
  }

  async end(): Promise<void> {
    for (const child of this.#processes) if (child.kill('SIGKILL')) await once(child, 'exit');
  }

  #socket(shard: number): string {
    return join(this.#options.folder, `agents-${shard}.sock`);
  }
}
