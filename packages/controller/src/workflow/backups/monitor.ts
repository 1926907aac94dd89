import { once } from 'node:events';
import type { BackupCatalog } from '../../backup-catalog/catalog.ts';
import { listControllerBackups } from '../../backup-catalog/controller-backups.ts';
import type { StatefulUse } from '../../backup-catalog/stateful-uses.ts';
import { artifactsOfVersion } from '../../store/content/artifacts.ts';
import { commit } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import { backupTickets } from '../../store/runs/recipe-runs.ts';
import { listRuns } from '../../store/runs/runs.ts';
import { backupSettings } from '../../stored-backups/records.ts';
import type { WorkflowDeps } from '../deps.ts';
import type { Tasks } from '../tasks.ts';
import { announceProblems } from './announce.ts';
import { pruneDisk } from './prune-disk.ts';
import { syncSchedules } from './sync-schedules.ts';

const POLL_MS = 15_000;
const REFRESH_MS = 300_000;
/** A step may run this long before it uploads anything. */
const TICKET_MS = 7 * 86_400_000;

async function dropUnusedRecords(database: Database, uses: readonly StatefulUse[]): Promise<void> {
  const needed = new Set(
    uses.filter(({ settings, error }) => settings ?? error).map(({ site, use }) => `${site}/${use}`),
  );
  for (const { name } of await backupSettings.list(database))
    if (!needed.has(name)) await commit(database, backupSettings.drop(name));
  for (const { name, at } of await backupTickets.list(database))
    if (Date.now() - at > TICKET_MS && (await artifactsOfVersion(database, name)).length === 0)
      await commit(database, backupTickets.drop(name));
}

/** Returns undefined as soon as `signal` is aborted, so that a dead repository does not delay a shutdown. */
async function unlessAborted<T>(work: () => Promise<T>, signal: AbortSignal): Promise<T | undefined> {
  if (signal.aborted) return undefined;
  const done = new AbortController();
  const aborted = once(signal, 'abort', { signal: done.signal }).then(() => undefined);
  return Promise.race([work(), aborted]).finally(() => done.abort());
}

/** Keeps the catalog, its notices and the sites' backup schedules up to date: regularly, and after each apply. */
export class BackupMonitor {
  readonly #deps: WorkflowDeps;
  readonly #catalog: BackupCatalog;
  #polled = 0;
  #refreshed = 0;
  #lastApply: string | undefined;

  constructor(deps: WorkflowDeps, catalog: BackupCatalog) {
    this.#deps = deps;
    this.#catalog = catalog;
  }

  tick(tasks: Tasks, now: number, signal: AbortSignal): void {
    if (Math.abs(now - this.#polled) >= POLL_MS) tasks.start('backups', signal, () => this.#poll(now, signal));
  }

  async #poll(now: number, signal: AbortSignal): Promise<void> {
    this.#polled = now;
    const { database } = this.#deps;
    const lastApply = (await listRuns(database, 10, { mode: 'apply' })).find(({ finished }) => finished !== null)?.run;
    const isDue = Math.abs(now - this.#refreshed) >= REFRESH_MS;
    if (!isDue && lastApply === this.#lastApply) return;
    this.#lastApply = lastApply;
    if (isDue) this.#refreshed = now;
    for (const status of (await listControllerBackups(database, now)).uses) await announceProblems(this.#deps, status);
    const uses = await this.#catalog.uses.applied();
    await syncSchedules(database, uses, now);
    const list = await unlessAborted(
      () => this.#catalog.list(uses.filter(({ settings }) => isDue || settings)),
      signal,
    );
    if (list === undefined) return;
    for (const status of list.uses) await announceProblems(this.#deps, status);
    for (const use of uses) await pruneDisk(this.#deps, use, signal);
    await dropUnusedRecords(database, uses);
  }
}
