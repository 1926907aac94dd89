import type { HostName, Output } from '@rolecall/protocol';
import { backoffMs } from '@rolecall/protocol/backoff';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { faultOf } from '../../fault.ts';
import { isOfDrill } from '../../plan/index.ts';
import { sitesOnHosts } from '../../store/applied/applied-state.ts';
import { commit } from '../../store/core/commit.ts';
import { automaticHosts } from '../../store/hosts/host-policies.ts';
import { hostsOfSite } from '../../store/hosts/host-roles.ts';
import { findHost } from '../../store/hosts/hosts.ts';
import { heldWork } from '../../store/records.ts';
import { openRuns } from '../../store/runs/runs.ts';
import { sitesWithBaselines } from '../../store/versions/site-versions.ts';
import type { Notify } from '../notify/notify.ts';
import { isWaitOver, WindowClosed } from '../unattended/calendars.ts';
import { holdWrites, release, type Work, withoutRunIds } from '../unattended/held.ts';
import { applyChange, type Failure } from './apply-change.ts';
import { type Change, changeFor } from './change.ts';
import { type AutomaticDeps, blocked, OPERATOR } from './deps.ts';
import { dueHosts, expire, forgetExpired } from './expiry.ts';
import { hostsByVersion } from './responsibility.ts';
import { AppliedSite } from './versions.ts';

/** A new host that fails this often is skipped, so that it does not hold up the others. */
const MAX_ATTEMPTS = 3;
const FIRST_RETRY_MS = 30_000;
const LAST_RETRY_MS = 1_800_000;
const MAX_REMEMBERED = 10_000;

const workOf = (site: string): Work => ({ cause: 'automatic', subject: site });

/** Expires ephemeral hosts, and applies sites to the automatic hosts that have come or gone. */
export class Automation {
  readonly #deps: AutomaticDeps;
  readonly #started = Date.now();
  /** When most hosts were last offline. Agents need a while to reconnect after that. */
  #lastOutage: number | undefined;
  readonly #reported = new Set<string>();
  /** Failed attempts, by host and time of enrollment. */
  readonly #attempts = new Map<string, number>();
  /** When to try a failed change again, by its bundle and version. Any other change is tried at once. */
  readonly #retries = new Map<string, { readonly at: number; readonly failures: number; readonly error: unknown }>();
  /** The error that held each site in the current pass. */
  readonly #held = new Map<string, unknown>();

  constructor(deps: Omit<AutomaticDeps, 'report'>, notify: Notify) {
    const report: AutomaticDeps['report'] = (notice) => {
      if (notice.event === 'automatic-blocked' && !this.#held.has(notice.site))
        this.#held.set(notice.site, blocked(notice.why));
      const key = withoutRunIds(JSON.stringify(notice));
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
    const expiring = new Set(await this.#expiring());
    const automatic = await automaticHosts(database);
    const isApplying = async (site?: string) =>
      (await openRuns(database)).some((open) => open.mode === 'apply' && open.site === (site ?? open.site));
    const sites = new Set([...(await sitesOnHosts(database)), ...(await sitesWithBaselines(database))]);
    const stillUsed = new Set<string>();
    this.#held.clear();
    for (const site of automatic.size === 0 ? [] : [...sites].filter((name) => !isOfDrill(name))) {
      const isUpToDate =
        !(await isApplying(site)) &&
        (await AppliedSite.open(deps.planning.services, site)
          .then((applied) => this.#update(applied, automatic, expiring))
          .catch((error: unknown) => {
            deps.signal.throwIfAborted();
            deps.report({ event: 'automatic-blocked', site, why: faultOf(error).message });
            return false;
          }));
      if (!isUpToDate) for (const host of hostsOfSite(database, site)) stillUsed.add(host);
    }
    for (const [site, error] of this.#held)
      await commit(database, ...(await holdWrites(database, { ...workOf(site), site }, error)));
    for (const { cause, site } of await heldWork.list(database))
      if (cause === 'automatic' && !this.#held.has(site) && !(await isApplying(site)))
        await release(database, workOf(site));
    // A host may have been back in the meantime.
    const due = (await this.#expiring()).filter((host) => expiring.has(host));
    await expire(
      deps,
      due.filter((host) => !(automatic.has(host) && stillUsed.has(host))),
      OPERATOR,
    );
    if (!(await isApplying())) await forgetExpired(deps);
  }

  async #expiring(): Promise<readonly HostName[]> {
    const all = await dueHosts(this.#deps, this.#started);
    if (!all.isMassExpiry)
      return this.#lastOutage === undefined ? all.hosts : (await dueHosts(this.#deps, this.#lastOutage)).hosts;
    this.#lastOutage = Date.now();
    const why = 'many ephemeral hosts are offline, so none expires. If they are gone, run: controller hosts expire';
    if (all.hosts.length > 0) this.#deps.report({ event: 'expiry-blocked', why });
    return [];
  }

  /** Expires the given hosts that are due, however many hosts are offline. */
  async confirmExpiry(hosts: readonly HostName[], operator: string): Promise<Output<'hosts.expire'>> {
    const [due, confirmed] = [(await dueHosts(this.#deps, this.#started)).hosts, new Set(hosts)];
    const expired = await expire(
      this.#deps,
      due.filter((host) => confirmed.has(host)),
      operator,
    );
    return { expired: [...expired], due: due.filter((host) => !confirmed.has(host)) };
  }

  /** Returns false if a change is still due. */
  async #update(
    applied: AppliedSite,
    all: ReadonlyMap<HostName, number>,
    expiring: ReadonlySet<HostName>,
  ): Promise<boolean> {
    // Without a version that covers a host, nothing can take it out of the back ends before it expires.
    const used = new Set(applied.states.map(({ instance }) => partsOfInstance(instance).host));
    const stuck = [...expiring].filter((host) => all.has(host) && used.has(host) && !applied.candidateFor(host));
    for (const host of stuck) {
      const why = `${host} cannot expire, because ${applied.whyUncovered}. Apply the site`;
      this.#deps.report({ event: 'automatic-blocked', site: applied.name, why });
    }
    let isUpToDate = stuck.length === 0;
    for (const [candidate, automatic] of await hostsByVersion(this.#deps, applied, all)) {
      const givenUp = new Set(
        [...automatic].filter((entry) => (this.#attempts.get(entry.join()) ?? 0) >= MAX_ATTEMPTS).map(([host]) => host),
      );
      for (const host of givenUp)
        if (!used.has(host) && !findHost(this.#deps.planning.services.database, host)?.revoked)
          this.#reportGivenUp(applied.name, host);
      const change = await changeFor(this.#deps, applied, candidate, { automatic, expiring, givenUp });
      if (change === undefined) continue;
      const result = await this.#try(applied.name, change, automatic);
      // An apply makes `applied` outdated, so other versions wait for the next pass.
      if (result !== 'waiting') return isUpToDate && result === 'applied';
      isUpToDate = false;
    }
    return isUpToDate;
  }

  async #try(
    site: string,
    change: Change,
    enrolled: ReadonlyMap<HostName, number>,
  ): Promise<'waiting' | 'applied' | 'failed'> {
    const key = `${change.bundle} ${change.version.run} ${change.term}`;
    const retry = this.#retries.get(key);
    const { database, seams } = this.#deps.planning.services;
    const now = seams?.now ?? Date.now;
    const isDue =
      retry?.error instanceof WindowClosed ? await isWaitOver(database, retry.error.wait) : now() >= (retry?.at ?? 0);
    if (!isDue) {
      this.#held.set(site, retry?.error);
      return 'waiting';
    }
    const failure = await applyChange(this.#deps, change).catch((error: unknown): Failure => {
      this.#deps.signal.throwIfAborted();
      return { error, hosts: [] };
    });
    if (failure === undefined) {
      this.#retries.delete(key);
      this.#reported.clear();
      return 'applied';
    }
    if (['site_busy', 'superseded'].includes(faultOf(failure.error).code)) return 'failed';
    const failures = retry?.failures ?? 0;
    const at = now() + backoffMs(failures, FIRST_RETRY_MS, LAST_RETRY_MS);
    this.#retries.set(key, { at, failures: failures + 1, error: failure.error });
    this.#held.set(site, failure.error);
    this.#deps.report({ event: 'automatic-blocked', site, why: faultOf(failure.error).message });
    for (const host of new Set(failure.hosts.filter((failed) => change.joining.has(failed)))) {
      const enrollment = [host, enrolled.get(host)].join();
      const attempts = (this.#attempts.get(enrollment) ?? 0) + 1;
      this.#attempts.set(enrollment, attempts);
      if (attempts === MAX_ATTEMPTS) this.#reportGivenUp(site, host);
    }
    return 'failed';
  }

  #reportGivenUp(site: string, host: HostName): void {
    const why = `${host} has failed ${MAX_ATTEMPTS} times, and is skipped. Fix the cause, and apply the site`;
    this.#deps.report({ event: 'automatic-blocked', site, why });
  }
}
