import type { Expiry, HostName, OpenRun, Overview, RunId, RunRow, SiteRow } from '@rolecall/protocol';
import { filterAsync, flatMapAsync } from '../../async-arrays.ts';
import { type Limited, seesRun, siteSeenBy } from '../../auth/operators/visibility.ts';
import type { Caller, Handlers } from '../../contract/handler.ts';
import type { Hub } from '../../contract/hub.ts';
import type { RunService, Services } from '../../contract/services.ts';
import type { CertificateNotes } from '../../pki/renewal/notes.ts';
import { checkedSites, targetsOf } from '../../run/drift/targets.ts';
import { listOperators } from '../../store/access/operators.ts';
import type { Database } from '../../store/core/database.ts';
import { diskStateOf } from '../../store/disk/disk-state.ts';
import { expiringCertificates } from '../../store/hosts/certificates.ts';
import { hostsSeen } from '../../store/hosts/hosts.ts';
import { heldLocks } from '../../store/runs/locks.ts';
import { openRuns } from '../../store/runs/runs.ts';
import { failedRuns } from './failed-runs.ts';
import { mainBlocker } from './main-blocker.ts';

/** Maximum number of items per section. The linked pages show the rest. */
const MAX_ITEMS = 20;
const DAY_MS = 86_400_000;
/** Threshold for expiry warnings. Hosts renew their 90-day certificates when 15 to 30 days are left. */
const EXPIRY_WARNING_MS = 14 * DAY_MS;
/** How long a result is cached, so that many open tabs can share it. */
const CACHE_MS = 1_000;

interface Needs extends Pick<Services, 'seams'> {
  readonly data: string;
  readonly database: Database;
  readonly hub: Pick<Hub, 'isLinked' | 'isDiskFull'>;
  readonly notes: Pick<CertificateNotes, 'of'>;
  readonly methods: Handlers<'sites.list' | 'approvals.list' | 'runs.waits'>;
  readonly progressOf: RunService['progressOf'];
}

const firstAndCount = <T>(all: readonly T[]): { count: number; first: T[] } => ({
  count: all.length,
  first: all.slice(0, MAX_ITEMS),
});

/** Builds the overview of what needs attention. To stay cheap, it reads no facts, and no events of finished runs. */
export class OverviewBuilder {
  readonly #deps: Needs;
  #cached: { readonly at: number; readonly answer: Promise<Overview> } | undefined;

  constructor(deps: Needs) {
    this.#deps = deps;
  }

  async answer(caller: Caller): Promise<Overview> {
    const now = performance.now();
    const isShared = caller.reach === undefined && this.#deps.seams === undefined;
    if (isShared && (this.#cached === undefined || now - this.#cached.at > CACHE_MS))
      this.#cached = { at: now, answer: this.#build(caller) };
    const { ending, ...overview } = await (isShared && this.#cached ? this.#cached.answer : this.#build(caller));
    const tokens = await this.#tokensFor(caller);
    return { ...overview, ending: { count: ending.count + tokens.length, first: [...tokens, ...ending.first] } };
  }

  async #build(caller: Caller): Promise<Overview> {
    const { database, hub, methods } = this.#deps;
    const by = limitedBy(database, caller);
    const sees = async ({ run }: { readonly run: RunId }): Promise<boolean> =>
      by === undefined || (await seesRun(by, run));
    const hosts = hostsSeen(database).filter(({ host }) => by?.reach.has(host) ?? true);
    const away = hosts.filter(({ host }) => !hub.isLinked(host)).sort((a, b) => (b.since ?? 0) - (a.since ?? 0));
    const all = await methods['sites.list']({}, caller);
    const sites = by === undefined ? all : await flatMapAsync(all, async (site) => (await siteSeenBy(by, site)) ?? []);
    const applied = sites.filter(({ drift }) => drift !== null);
    const withDrift = (...states: readonly string[]): SiteRow[] =>
      applied.filter(({ drift }) => drift !== null && states.includes(drift.is));
    return {
      hosts: hosts.length,
      away: firstAndCount(away),
      runs: await this.#runs(caller, sees),
      approvals: await filterAsync(
        await methods['approvals.list']({ open: true, limit: MAX_ITEMS }, caller),
        async ({ plan }) => sees({ run: plan }),
      ),
      locks: firstAndCount(
        (await filterAsync(await heldLocks(database), async (lock) => !lock.open && (await sees(lock)))).map(
          ({ name, holder, run, since }) => ({ name, holder, run, since }),
        ),
      ),
      sites: applied.length,
      ...(by && { hiddenSites: await countHiddenSites(by, applied) }),
      drifted: firstAndCount(withDrift('drifted')),
      unchecked: firstAndCount(withDrift('unchecked', 'unknown')),
      failed: firstAndCount(await filterAsync(await failedRuns(database, Date.now()), sees)),
      ending: firstAndCount(await this.#certificates(hosts.map(({ host }) => host))),
      fullDisks: {
        controller: diskStateOf(this.#deps.data, database).state === 'full',
        hosts: firstAndCount(hosts.map(({ host }) => host).filter((host) => hub.isDiskFull?.(host))),
      },
    };
  }

  async #runs(caller: Caller, sees: (run: RunRow) => Promise<boolean>): Promise<Overview['runs']> {
    const { database, hub, methods, progressOf } = this.#deps;
    const open = (await filterAsync(await openRuns(database), sees)).toReversed();
    const first: OpenRun[] = [];
    for (const run of open.slice(0, MAX_ITEMS)) {
      const waiting = run.mode === 'plan' ? [] : await methods['runs.waits']({ run: run.run }, caller);
      const waits = mainBlocker(waiting, (host) => !hub.isLinked(host)) ?? null;
      first.push({ run, ...(await progressOf(run.run)), waits });
    }
    return { count: open.length, first };
  }

  async #certificates(hosts: readonly HostName[]): Promise<Expiry[]> {
    const { database, notes } = this.#deps;
    const included = new Set(hosts);
    const ending = (await expiringCertificates(database, Date.now() + EXPIRY_WARNING_MS)).filter(({ host }) =>
      included.has(host),
    );
    return [
      ...ending.map(({ host, at }): Expiry => ({ is: 'host', host, at })),
      ...hosts.flatMap((host) => notes.of(host).map((note): Expiry => ({ is: 'service', host, ...note }))),
    ];
  }

  async #tokensFor({ operator, access, reach }: Caller): Promise<Expiry[]> {
    const now = Date.now();
    return (await listOperators(this.#deps.database)).flatMap(({ name, expires, revoked }): Expiry[] =>
      revoked === null && expires !== null && expires > now && expires < now + EXPIRY_WARNING_MS && seesToken(name)
        ? [{ is: 'token', name, at: expires }]
        : [],
    );
    function seesToken(name: string): boolean {
      return (access === 'admin' && reach === undefined) || name === operator;
    }
  }
}

/** Returns the caller's host limits, or undefined if they may see all hosts. */
const limitedBy = (database: Database, { operator, reach }: Caller): Limited | undefined =>
  reach && { database, operator, reach };

async function countHiddenSites({ database, reach }: Limited, shown: readonly SiteRow[]): Promise<number> {
  const others = (await checkedSites(database)).filter((name) => !shown.some(({ site }) => site === name));
  const isOnOwnHost = async (site: string): Promise<boolean> =>
    (await targetsOf(database, site)).some(({ host }) => reach.has(host));
  return (await filterAsync(others, isOnOwnHost)).length;
}
