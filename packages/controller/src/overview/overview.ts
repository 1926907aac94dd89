import type {
  Ending,
  FailedRun,
  HostName,
  OpenRun,
  Output,
  Overview,
  RunId,
  RunRow,
  SiteRow,
} from '@rolecall/protocol';
import type { Caller, Handlers } from '../contract/handler.ts';
import type { Hub } from '../contract/hub.ts';
import type { RunService } from '../contract/services.ts';
import { type Limited, seesRun, siteSeenBy } from '../operators/seen.ts';
import type { CertificateNotes } from '../renewal/notes.ts';
import { certificatesEnding } from '../store/certificates.ts';
import type { Database } from '../store/database.ts';
import { diskStateOf } from '../store/disk-state.ts';
import { hostsSeen } from '../store/hosts.ts';
import { heldLocks } from '../store/locks.ts';
import { listOperators } from '../store/operators.ts';
import { listRuns, openRuns } from '../store/runs.ts';
import { chiefWait } from './chief-wait.ts';

/** What is said of each: more belongs to the page that a link leads to. */
const MOST = 20;
const DAY_MS = 86_400_000;
/** Hosts renew their certificates when 15 to 30 of 90 days are left. */
const SOON_MS = 14 * DAY_MS;
/** So many open tabs share an answer for this long. */
const KEPT_MS = 1_000;
/** Of the latest runs those are looked through that failed. */
const LOOKED_AT = 200;

interface Needs {
  readonly data: string;
  readonly database: Database;
  readonly hub: Pick<Hub, 'isLinked' | 'isDiskFull'>;
  readonly notes: Pick<CertificateNotes, 'of'>;
  readonly verbs: Handlers<'sites.list' | 'approvals.list' | 'runs.waits'>;
  readonly progressOf: RunService['progressOf'];
}

const some = <T>(all: readonly T[]): { count: number; first: T[] } => ({
  count: all.length,
  first: all.slice(0, MOST),
});

/** Says what somebody should know now. It reads no facts, and of runs that are over only their rows. */
export class Now {
  readonly #needs: Needs;
  #known: { readonly at: number; readonly answer: Promise<Overview> } | undefined;

  constructor(needs: Needs) {
    this.#needs = needs;
  }

  async answer(caller: Caller): Promise<Overview> {
    const now = performance.now();
    const isShared = caller.reach === undefined;
    if (isShared && (this.#known === undefined || now - this.#known.at > KEPT_MS))
      this.#known = { at: now, answer: this.#look(caller) };
    const { ending, ...overview } = await (isShared && this.#known ? this.#known.answer : this.#look(caller));
    const tokens = this.#tokensFor(caller);
    return { ...overview, ending: { count: ending.count + tokens.length, first: [...tokens, ...ending.first] } };
  }

  async #look(caller: Caller): Promise<Overview> {
    const { database, hub, verbs } = this.#needs;
    const by = limitedBy(database, caller);
    const sees = ({ run }: { readonly run: RunId }): boolean => by === undefined || seesRun(by, run);
    const hosts = hostsSeen(database).filter(({ host }) => by?.reach.has(host) ?? true);
    const away = hosts.filter(({ host }) => !hub.isLinked(host)).sort((a, b) => (b.since ?? 0) - (a.since ?? 0));
    const all = await verbs['sites.list']({}, caller);
    const sites = by === undefined ? all : all.flatMap((site) => siteSeenBy(by, site) ?? []);
    const applied = sites.filter(({ drift }) => drift !== null);
    const withDrift = (...words: readonly string[]): SiteRow[] =>
      applied.filter(({ drift }) => drift !== null && words.includes(drift.is));
    return {
      hosts: hosts.length,
      away: some(away),
      runs: await this.#runs(caller, sees),
      approvals: (await verbs['approvals.list']({ open: true, limit: MOST }, caller)).filter(({ plan }) =>
        sees({ run: plan }),
      ),
      locks: some(
        heldLocks(database)
          .filter((lock) => !lock.open && sees(lock))
          .map(({ name, holder, run, since }) => ({ name, holder, run, since })),
      ),
      sites: applied.length,
      drifted: some(withDrift('drifted')),
      unchecked: some(withDrift('unchecked', 'unknown')),
      failed: some(failedAmong(listRuns(database, LOOKED_AT, { mode: 'apply' }), sites, Date.now()).filter(sees)),
      ending: some(this.#certificates(hosts.map(({ host }) => host))),
      fullDisks: {
        controller: diskStateOf(this.#needs.data, database).state === 'full',
        hosts: some(hosts.map(({ host }) => host).filter((host) => hub.isDiskFull?.(host))),
      },
    };
  }

  async #runs(caller: Caller, sees: (run: RunRow) => boolean): Promise<Overview['runs']> {
    const { database, hub, verbs, progressOf } = this.#needs;
    const open = openRuns(database).filter(sees).toReversed();
    const first: OpenRun[] = [];
    for (const run of open.slice(0, MOST)) {
      const waiting = run.mode === 'plan' ? [] : await verbs['runs.waits']({ run: run.run }, caller);
      const waits = chiefWait(waiting, (host) => !hub.isLinked(host)) ?? null;
      first.push({ run, ...progressOf(run.run), waits });
    }
    return { count: open.length, first };
  }

  #certificates(hosts: readonly HostName[]): Ending[] {
    const { database, notes } = this.#needs;
    const among = new Set(hosts);
    const ending = certificatesEnding(database, Date.now() + SOON_MS).filter(({ host }) => among.has(host));
    return [
      ...ending.map(({ host, at }): Ending => ({ is: 'host', host, at })),
      ...hosts.flatMap((host) => notes.of(host).map((note): Ending => ({ is: 'service', host, ...note }))),
    ];
  }

  #tokensFor({ operator, access, reach }: Caller): Ending[] {
    const now = Date.now();
    return listOperators(this.#needs.database).flatMap(({ name, expires, revoked }): Ending[] =>
      revoked === null && expires !== null && expires > now && expires < now + SOON_MS && seesToken(name)
        ? [{ is: 'token', name, at: expires }]
        : [],
    );
    function seesToken(name: string): boolean {
      return (access === 'admin' && reach === undefined) || name === operator;
    }
  }
}

/** Nothing for those who may see all hosts. */
const limitedBy = (database: Database, { operator, reach }: Caller): Limited | undefined =>
  reach && { database, operator, reach };

const FAILED: ReadonlySet<string | null> = new Set(['failed', 'unreachable']);

/** Applies that failed within a day, and those that nobody has mended since. Runs and sites come newest first. */
export function failedAmong(runs: readonly RunRow[], sites: Output<'sites.list'>, now: number): readonly FailedRun[] {
  const last = sites.flatMap(({ applied }) => applied ?? []);
  const failed = [...runs, ...last].filter(({ outcome }) => FAILED.has(outcome));
  const isLast = ({ run }: RunRow): boolean => last.some((one) => one.run === run);
  return [...new Map(failed.map((run) => [run.run, run])).values()]
    .filter((run) => isLast(run) || now - (run.finished ?? now) < DAY_MS)
    .map((run) => ({ ...run, mended: !isLast(run) && isMended(run, last) }))
    .sort((a, b) => b.started - a.started);
}

const isMended = ({ site }: RunRow, last: readonly RunRow[]): boolean =>
  last.some((one) => one.site === site && (one.outcome === 'ok' || one.outcome === 'changed'));
