import type { HostName, Output } from '@rolecall/protocol';
import { faultOf } from '../../fault.ts';
import { isOfDrill } from '../../plan/index.ts';
import { sitesOnHosts } from '../../store/applied-state.ts';
import { automaticHosts } from '../../store/host-policies.ts';
import { openRuns } from '../../store/runs.ts';
import type { Notify } from '../notify/notify.ts';
import { applyChange, type Failure } from './apply-change.ts';
import { type Change, changeFor } from './change.ts';
import { type AutomaticDeps, OPERATOR } from './deps.ts';
import { dueHosts, expire, forgetExpired } from './expiry.ts';
import { AppliedSite } from './versions.ts';

/** A new host that fails this often is left out, so that it does not hold up the others. */
const MAX_ATTEMPTS = 3;
const FIRST_RETRY_MS = 30_000;
const LAST_RETRY_MS = 1_800_000;
const MAX_REMEMBERED = 10_000;

/** Expires ephemeral hosts, and applies sites to the automatic hosts that have come or gone. */
export class Automation {
  readonly #deps: AutomaticDeps;
  readonly #started = Date.now();
  readonly #reported = new Set<string>();
  /** Failed attempts, by host and time of enrollment. */
  readonly #attempts = new Map<string, number>();
  /** When to try a failed change again, by its bundle and version. Any other change is tried at once. */
  readonly #retries = new Map<string, { readonly at: number; readonly delayMs: number }>();

  constructor(deps: Omit<AutomaticDeps, 'report'>, notify: Notify) {
    const report: AutomaticDeps['report'] = (notice) => {
      // A retry has the same cause, but another run.
      const key = JSON.stringify(notice).replace(/\d{8}-\d{6}-\w+/g, '');
      if (this.#reported.has(key)) return;
      this.#reported.add(key);
      deps.planning.services.log.warn(notice, notice.why);
      notify(notice);
    };
    this.#deps = { ...deps, report };
  }

  /** Does everything that is due. Calls must not overlap. */
  async pass(): Promise<void> {
    const deps = this.#deps;
    const { database } = deps.planning.services;
    for (const memory of [this.#reported, this.#attempts, this.#retries])
      if (memory.size > MAX_REMEMBERED) memory.clear();
    const due = await dueHosts(deps, this.#started);
    if (due.isMassExpiry && due.hosts.length > 0) {
      const why = 'most ephemeral hosts are offline, so none expires. If they are gone, run: controller hosts expire';
      deps.report({ event: 'expiry-blocked', why });
    }
    const expiring = due.isMassExpiry ? [] : due.hosts;
    const automatic = automaticHosts(database);
    for (const site of automatic.size === 0 ? [] : sitesOnHosts(database).filter((name) => !isOfDrill(name))) {
      if (openRuns(database).some((open) => open.mode === 'apply' && open.site === site)) continue;
      await this.#update(new AppliedSite(deps.planning.services, site), automatic, new Set(expiring)).catch(
        (error: unknown) => {
          deps.signal.throwIfAborted();
          deps.report({ event: 'automatic-blocked', site, why: faultOf(error).message });
        },
      );
    }
    expire(deps, expiring, OPERATOR);
    await forgetExpired(deps);
  }

  /** Expires those of `hosts` that are due, however many hosts are offline. */
  async confirmExpiry(hosts: readonly HostName[], operator: string): Promise<Output<'hosts.expire'>> {
    const [due, confirmed] = [(await dueHosts(this.#deps, this.#started)).hosts, new Set(hosts)];
    const expired = expire(
      this.#deps,
      due.filter((host) => confirmed.has(host)),
      operator,
    );
    return { expired: [...expired], due: due.filter((host) => !confirmed.has(host)) };
  }

  async #update(
    applied: AppliedSite,
    all: ReadonlyMap<HostName, number>,
    expiring: ReadonlySet<HostName>,
  ): Promise<void> {
    const candidates = applied.candidates();
    for (const [candidate, entries] of Map.groupBy(all, ([host]) => candidates.find(({ covers }) => covers(host)))) {
      if (candidate === undefined) continue;
      const site = await this.#deps.planning.evaluatorOf(candidate.version.bundle).ask({ call: 'site' });
      if (site.enrolled?.some((group) => group.automatic) !== true) continue;
      const automatic = new Map(entries);
      const givenUp = new Set(
        entries.filter((entry) => (this.#attempts.get(entry.join()) ?? 0) >= MAX_ATTEMPTS).map(([host]) => host),
      );
      const change = await changeFor(this.#deps, applied, candidate, { automatic, expiring, givenUp });
      // An apply makes `applied` outdated, so other versions wait for the next pass.
      if (change !== undefined && (await this.#try(applied.name, change, automatic))) return;
    }
  }

  /** Returns false if the change has failed recently, and is not tried yet. */
  async #try(site: string, change: Change, enrolled: ReadonlyMap<HostName, number>): Promise<boolean> {
    const key = `${change.bundle} ${change.version.operator === OPERATOR ? '' : change.version.run}`;
    const retry = this.#retries.get(key);
    if (retry !== undefined && Date.now() < retry.at) return false;
    const failure = await applyChange(this.#deps, change).catch((error: unknown): Failure => {
      this.#deps.signal.throwIfAborted();
      return { why: faultOf(error).message, hosts: [] };
    });
    if (failure === undefined) {
      this.#retries.delete(key);
      this.#reported.clear();
      return true;
    }
    const delayMs = retry === undefined ? FIRST_RETRY_MS : Math.min(2 * retry.delayMs, LAST_RETRY_MS);
    this.#retries.set(key, { at: Date.now() + delayMs, delayMs });
    this.#deps.report({ event: 'automatic-blocked', site, why: failure.why });
    for (const host of new Set(failure.hosts.filter((failed) => change.joining.has(failed)))) {
      const enrollment = [host, enrolled.get(host)].join();
      const attempts = (this.#attempts.get(enrollment) ?? 0) + 1;
      this.#attempts.set(enrollment, attempts);
      const why = `${host} has failed ${MAX_ATTEMPTS} times, and is left out. Fix the cause, and apply the site`;
      if (attempts === MAX_ATTEMPTS) this.#deps.report({ event: 'automatic-blocked', site, why });
    }
    return true;
  }
}
