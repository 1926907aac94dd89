import type { Drift, HostName, SiteDrift } from '@rolecall/protocol';
import { backoffMs } from '@rolecall/protocol/backoff';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { instanceId } from '@rolecall/protocol/id-parts';
import type { Logger } from 'pino';
import type { Caller } from '../../contract/handler.ts';
import type { Services } from '../../contract/services.ts';
import { faultOf } from '../../fault.ts';
import { Mutex } from '../../mutex.ts';
import { appliedState } from '../../store/applied/applied-state.ts';
import { driftResult, recordDrift } from '../../store/applied/drift-results.ts';
import { hasOpenCommand } from '../../store/commands/commands.ts';
import { commit } from '../../store/core/commit.ts';
import { openRuns } from '../../store/runs/runs.ts';
import type { Notify } from '../notify/notify.ts';
import { compare, findingOf } from './compare.ts';
import { siteDrift } from './drift.ts';
import { notifyDrift } from './notices.ts';
import { isTransient, type RepairDeps, repairHost } from './repair.ts';
import { countRepair, MAX_REPAIRS_PER_HOUR } from './repair-limit.ts';
import { changingRun, checkedSites, type Target, targetsOf } from './targets.ts';

interface Deps extends RepairDeps {
  readonly services: Services;
  readonly notify: Notify;
  readonly log: Pick<Logger, 'error' | 'warn'>;
}

type Edit = NonNullable<Drift['edit']>;

interface Report {
  readonly edit: Edit;
  readonly retries: number;
}

const MAX_CONCURRENT_CHECKS = 32;
/** The delay doubles, so the last attempt is about 40 minutes after the report. */
const FIRST_RETRY_MS = 5_000;
const MAX_RETRIES = 9;
const DAY_MS = 86_400_000;

/** Checks a host as soon as its agent reports an edit, and repairs the roles that ask for it. */
export class LiveDrift {
  readonly #deps: Deps;
  readonly #stop = new AbortController();
  readonly #waiting = new Map<HostName, Report>();
  readonly #retryTimers = new Map<HostName, NodeJS.Timeout>();
  readonly #checking = new Set<HostName>();
  /** A site has one writer at a time. */
  readonly #repairs = new Mutex();
  readonly #queuedRepairs = new Set<string>();
  readonly #unwatchedAt = new Map<HostName, number>();

  constructor(deps: Deps) {
    this.#deps = deps;
    deps.services.hub.listen({
      linked() {},
      unlinked() {},
      output() {},
      report: () => [],
      touched: (host, { ageMs, users, unwatched }) =>
        unwatched !== undefined
          ? this.#reportUnwatched(host, unwatched)
          : this.#enqueue(host, { edit: { at: Math.max(0, Date.now() - ageMs), users }, retries: 0 }),
    });
  }

  stop(): void {
    this.#stop.abort();
    for (const timer of this.#retryTimers.values()) clearTimeout(timer);
  }

  #enqueue(host: HostName, report: Report): void {
    if (!this.#waiting.has(host)) this.#waiting.set(host, report);
    this.#startChecks();
  }

  #retryLater(site: string, host: HostName, { edit, retries }: Report): void {
    if (this.#stop.signal.aborted || this.#retryTimers.has(host)) return;
    if (retries === MAX_RETRIES) {
      const why = 'an edit was not checked or repaired, because the host stayed offline or busy';
      this.#deps.notify({ event: 'drift-unknown', site, host, why });
      return;
    }
    const retry = (): void => {
      this.#retryTimers.delete(host);
      this.#enqueue(host, { edit, retries: retries + 1 });
    };
    this.#retryTimers.set(host, setTimeout(retry, backoffMs(retries, FIRST_RETRY_MS, Infinity)).unref());
  }

  #startChecks(): void {
    for (const [host, report] of this.#waiting) {
      if (this.#stop.signal.aborted || this.#checking.size >= MAX_CONCURRENT_CHECKS) return;
      if (this.#checking.has(host)) continue;
      this.#waiting.delete(host);
      this.#checking.add(host);
      void this.#checkHost(host, report)
        .catch((error: unknown) => this.#logFailure(error, host, 'the drift check failed'))
        .finally(() => {
          this.#checking.delete(host);
          this.#startChecks();
        });
    }
  }

  async #checkHost(host: HostName, report: Report): Promise<void> {
    const { database, outbox } = this.#deps;
    for (const site of await checkedSites(database)) {
      let isRecorded = false;
      for (const target of await targetsOf(database, site, host)) {
        const result = await this.#check(target, report.edit);
        if (result === 'postponed') this.#retryLater(site, host, report);
        isRecorded ||= result === 'recorded';
      }
      if (!isRecorded) continue;
      await notifyDrift(database, site, outbox, host);
      this.#queueRepair(site, host, report);
    }
  }

  async #check(target: Target, edit: Edit): Promise<'recorded' | 'clean' | 'postponed'> {
    const { database, services } = this.#deps;
    if ((await changingRun(database, target)) !== undefined) return 'postponed';
    const started = Date.now();
    const finding = findingOf(await compare(services, target), started);
    // Nothing would clear this result when the host reconnects.
    if (finding.offline) return 'postponed';
    const isClean = finding.changes.length === 0 && finding.problem === null;
    if (isClean && (await driftResult(database, target.site, target.instance)) === undefined) return 'clean';
    await commit(database, recordDrift(target, { ...finding, edit }));
    return 'recorded';
  }

  #queueRepair(site: string, host: HostName, report: Report): void {
    const key = `${site} ${host}`;
    if (this.#queuedRepairs.has(key)) return;
    this.#queuedRepairs.add(key);
    this.#repairs
      .run(() => {
        this.#queuedRepairs.delete(key);
        return this.#repair(site, host, report);
      })
      .catch((error: unknown) =>
        isTransient(error)
          ? this.#retryLater(site, host, report)
          : this.#reportUnrepaired(site, host, faultOf(error).message),
      );
  }

  async #repair(site: string, host: HostName, report: Report): Promise<void> {
    if (this.#stop.signal.aborted) return;
    const drift = await siteDrift(this.#deps.database, site, host);
    if (drift === undefined || !(await this.#isImmediate(drift))) return;
    if (await this.#isBusy(site, host)) return this.#retryLater(site, host, report);
    const caller: Caller = { operator: 'schedule', access: 'operate', signal: this.#stop.signal };
    if (await countRepair(this.#deps.database, host, Date.now())) return repairHost(this.#deps, drift, host, caller);
    throw new ControllerError(
      'not_repairable',
      `there were ${MAX_REPAIRS_PER_HOUR} attempts in the last hour. Another tool may manage the same resource`,
    );
  }

  /** An operator's command may have stopped a service on purpose. The result of a very old command was probably lost. */
  async #isBusy(site: string, host: HostName): Promise<boolean> {
    const { database } = this.#deps;
    if (await hasOpenCommand(database, host, Date.now() - DAY_MS)) return true;
    return (await openRuns(database)).some((run) => run.site === site && run.mode === 'apply');
  }

  /** Notifies at most once a day for each host. */
  #reportUnwatched(host: HostName, reason: string): void {
    if (Date.now() - (this.#unwatchedAt.get(host) ?? 0) < DAY_MS) return;
    this.#unwatchedAt.set(host, Date.now());
    const why = `${host} cannot watch all of its managed files, so only a check finds some edits: ${reason}`;
    this.#deps.log.warn({ host }, why);
    this.#deps.notify({ event: 'drift-unknown', host, why });
  }

  #reportUnrepaired(site: string, host: HostName, reason: string): void {
    if (this.#stop.signal.aborted) return;
    const why = `Cannot repair the drift on ${host}: ${reason}`;
    this.#deps.log.warn({ site, host }, why);
    this.#deps.notify({ event: 'automatic-blocked', site, why });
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
