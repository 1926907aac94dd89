import type { Drift, HostName, SiteDrift } from '@rolecall/protocol';
import { instanceId } from '@rolecall/protocol/id-parts';
import type { Logger } from 'pino';
import type { Caller } from '../../contract/handler.ts';
import type { Services } from '../../contract/services.ts';
import { Mutex } from '../../mutex.ts';
import { appliedState } from '../../store/applied-state.ts';
import { commit } from '../../store/commit.ts';
import { driftResult, recordDrift } from '../../store/drift-results.ts';
import type { Notify } from '../notify/notify.ts';
import { compare, findingOf } from './compare.ts';
import { siteDrift } from './drift.ts';
import { notifyDrift } from './notices.ts';
import { type RepairDeps, repairHost } from './repair.ts';
import { countRepair, MAX_REPAIRS_PER_HOUR } from './repair-limit.ts';
import { changingRun, checkedSites, type Target, targetsOf } from './targets.ts';

interface Deps extends RepairDeps {
  readonly services: Services;
  readonly notify: Notify;
  readonly log: Pick<Logger, 'error' | 'warn'>;
}

type Edit = NonNullable<Drift['edit']>;

const MAX_CONCURRENT_CHECKS = 32;

/** Checks a host as soon as its agent reports an edit, and repairs the roles that ask for it. */
export class LiveDrift {
  readonly #deps: Deps;
  readonly #stop = new AbortController();
  readonly #waiting = new Map<HostName, Edit>();
  readonly #checking = new Set<HostName>();
  /** A site has one writer at a time. */
  readonly #repairs = new Mutex();
  readonly #queuedRepairs = new Set<string>();

  constructor(deps: Deps) {
    this.#deps = deps;
    deps.services.hub.listen({
      linked() {},
      unlinked() {},
      output() {},
      report: () => [],
      touched: (host, { ageMs, users }) => {
        if (!this.#waiting.has(host)) this.#waiting.set(host, { at: Math.max(0, Date.now() - ageMs), users });
        this.#startChecks();
      },
    });
  }

  stop(): void {
    this.#stop.abort();
  }

  #startChecks(): void {
    for (const [host, edit] of this.#waiting) {
      if (this.#stop.signal.aborted || this.#checking.size >= MAX_CONCURRENT_CHECKS) return;
      if (this.#checking.has(host)) continue;
      this.#waiting.delete(host);
      this.#checking.add(host);
      void this.#checkHost(host, edit)
        .catch((error: unknown) => this.#logFailure(error, host, 'The drift check failed'))
        .finally(() => {
          this.#checking.delete(host);
          this.#startChecks();
        });
    }
  }

  async #checkHost(host: HostName, edit: Edit): Promise<void> {
    const { database, notify } = this.#deps;
    for (const site of await checkedSites(database)) {
      let isRecorded = false;
      for (const target of await targetsOf(database, site, host))
        if (await this.#check(target, edit)) isRecorded = true;
      if (!isRecorded) continue;
      await notifyDrift(database, site, notify, host);
      this.#queueRepair(site, host);
    }
  }

  /** Returns true if it recorded a result. */
  async #check(target: Target, edit: Edit): Promise<boolean> {
    const { database, services } = this.#deps;
    if ((await changingRun(database, target)) !== undefined) return false;
    const started = Date.now();
    const finding = findingOf(await compare(services, target), started);
    // Nothing would clear this result when the host reconnects.
    if (finding.offline) return false;
    const isClean = finding.changes.length === 0 && finding.problem === null;
    if (isClean && (await driftResult(database, target.site, target.instance)) === undefined) return false;
    await commit(database, recordDrift(target, { ...finding, edit }));
    return true;
  }

  #queueRepair(site: string, host: HostName): void {
    const key = `${site} ${host}`;
    if (this.#queuedRepairs.has(key)) return;
    this.#queuedRepairs.add(key);
    this.#repairs
      .run(() => {
        this.#queuedRepairs.delete(key);
        return this.#repair(site, host);
      })
      .catch((error: unknown) => this.#logFailure(error, host, 'Drift could not be repaired'));
  }

  async #repair(site: string, host: HostName): Promise<void> {
    if (this.#stop.signal.aborted) return;
    const drift = await siteDrift(this.#deps.database, site, host);
    if (drift === undefined || !(await this.#isImmediate(drift))) return;
    const caller: Caller = { operator: 'schedule', access: 'operate', signal: this.#stop.signal };
    if (await countRepair(this.#deps.database, host, Date.now())) return repairHost(this.#deps, drift, host, caller);
    this.#deps.log.warn(
      { site, host },
      `Not repairing drift after ${MAX_REPAIRS_PER_HOUR} attempts in an hour. Another tool may manage the same resource`,
    );
  }

  async #isImmediate({ site, drifted }: SiteDrift): Promise<boolean> {
    for (const { use, host } of drifted) {
      const bundle = (await appliedState(this.#deps.database, site, instanceId(use, host)))?.bundle;
      if (bundle == null) return false;
      const { uses, roles } = await this.#deps.siteOf(bundle);
      const role = uses.find((other) => other.use === use)?.role;
      if (roles.find(({ name }) => name === role)?.repairsDrift !== 'immediately') return false;
    }
    return drifted.length > 0;
  }

  #logFailure(err: unknown, host: HostName, message: string): void {
    if (!this.#stop.signal.aborted) this.#deps.log.error({ err, host }, message);
  }
}
