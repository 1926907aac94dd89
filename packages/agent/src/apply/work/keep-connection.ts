import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { AssignmentId } from '@rolecall/protocol';
import type { Host } from '@rolecall/resources';
import { codeOf } from '../../error.ts';
import { FilterGuard, type Watched } from '../../host/packet-filter/guard.ts';
import type { Endpoint } from '../../host/packet-filter/reach.ts';
import type { Log } from '../../log.ts';
import { workId } from '../../state/work.ts';
import type { BoundResource } from '../engine/bound.ts';

/** These prove their own changes, with the time limit that the site gives them. */
const SELF_GUARDED: ReadonlySet<string> = new Set(['firewall', 'guardedFile']);

/** Guards the packet filter around each program that a resource runs. Nothing else can change it. */
export class ConnectionKeeper {
  readonly #guard: FilterGuard;
  /** Holds the latest step's tables for the next agent. It is on tmpfs, because a reboot replaces the rules anyway. */
  readonly #path: string;

  constructor(controller: () => Endpoint, runFolder: string, log: Log) {
    this.#guard = new FilterGuard({
      controller,
      optOut: 'pass --skip-checks connection',
      onUnreadable: (reason) => log('warning', `cannot guard the packet filter: ${reason}`),
    });
    this.#path = join(runFolder, 'packet-filter.json');
  }

  /** The error comes from `run`, so that the resource's pending restarts stay pending and the next apply tries again. */
  wrap(bound: BoundResource, assignment: AssignmentId): BoundResource {
    if (SELF_GUARDED.has(bound.resource.kind)) return bound;
    const { host, index } = bound;
    const work = workId(assignment, index);
    const run: Host['run'] = async (command) => {
      const check = await this.#guard.watch((watched) => this.#save(work, watched));
      try {
        return await host.run(command);
      } finally {
        await check();
      }
    };
    return { ...bound, host: { ...host, run } };
  }

  /** Checks the program that a previous agent ran last, if it belongs to `work`. Throws if it is undone. */
  async resume(work: string): Promise<void> {
    const saved = this.#load();
    if (saved?.work === work) await this.#guard.resume(saved, (watched) => this.#save(work, watched));
  }

  #load(): (Watched & { readonly work: string }) | undefined {
    try {
      return JSON.parse(readFileSync(this.#path, 'utf8'));
    } catch (error) {
      if (codeOf(error) === 'ENOENT') return undefined;
      throw error;
    }
  }

  #save(work: string, watched: Watched): void {
    try {
      mkdirSync(dirname(this.#path), { recursive: true, mode: 0o700 });
      writeFileSync(`${this.#path}.new`, JSON.stringify({ work, ...watched }), { mode: 0o600 });
      renameSync(`${this.#path}.new`, this.#path);
    } catch (error) {
      // The step may free some space, and this agent can still undo it.
      if (codeOf(error) !== 'ENOSPC') throw error;
    }
  }
}
