import type { RunId } from '@rolecall/protocol';
import { approvalOf } from '../../store/access/approvals.ts';
import { appliedOf } from '../../store/applied/applied.ts';
import { commit, decideWrites } from '../../store/core/commit.ts';
import type { Reader } from '../../store/core/reader.ts';
import { dropRun } from '../../store/retention/pruning.ts';
import { artifactVersions, type RunSummary, runSummariesAfter, runsInUse } from '../../store/retention/references.ts';
import { raiseRollbackLimit } from '../../store/retention/retention.ts';
import { TURN_MS } from '../../time-slicing.ts';
import { BATCH_ROWS, DAY_MS, type Pass, pause, removeMentionedInState } from './pass.ts';
import { findRollbackHistory } from './rollback-history.ts';

const RUN_ID = /[0-9a-z-]{4,}/g;
/** The controller does not know which plans were saved to a file, so it keeps this many that could still be applied. */
const MAX_UNAPPLIED_PLANS = 10;
/**
 * Drift checks expire early. Every check records persistent drift again, and the current findings are stored
 * separately.
 */
const DRIFT_CHECK_MS = 7 * DAY_MS;
/** Allows for a clock that is set back during a pass. */
const CLOCK_MARGIN_MS = 60_000;

/** Deletes unneeded runs that finished before `before`, and returns their number. */
export async function pruneRuns(pass: Pass, before: number): Promise<number> {
  const { database } = pass;
  const readAt = Date.now() - CLOCK_MARGIN_MS;
  const runs = await readRuns(pass);
  const checksBefore = Math.max(before, pass.now - DRIFT_CHECK_MS);
  const isExpired = ({ finished, intent }: RunSummary): boolean =>
    finished !== null && finished < (intent === 'check' ? checksBefore : before);
  const unneeded = new Set(runs.filter(isExpired).map(({ run }) => run));
  if (unneeded.size === 0) return 0;

  await removeMentionedInState(pass, unneeded, RUN_ID);
  for (const run of [...(await runsInUse(database, before)), ...(await neededByBackups(pass, runs))])
    unneeded.delete(run);
  // An open apply reads its plan again after a restart.
  for (const { plan, finished } of runs) if (plan !== null && finished === null) unneeded.delete(plan);
  const sites = Map.groupBy(runs, ({ site }) => site);
  for (const [site, ofSite] of sites) for (const { run } of await latestPlans(pass, site, ofSite)) unneeded.delete(run);
  keepResumed(runs, unneeded);

  const current = runs.filter((run) => !isExpired(run));
  const recent = new Set(current.flatMap(({ run, undoes }) => (undoes === null ? [run] : [run, undoes])));
  const pinned = new Set(runs.map(({ run }) => run).filter((run) => !unneeded.has(run)));
  const limits = new Map<RunId, { readonly site: string; readonly term: number }>();
  for (const site of sites.keys()) {
    const { needed, older } = await findRollbackHistory(pass, site, { recent, pinned });
    for (const run of needed) unneeded.delete(run);
    for (const { run } of older) limits.set(run, { site, term: older[0]?.term ?? 0 });
  }
  keepResumed(runs, unneeded);

  const known = new Set(runs.map(({ run }) => run));
  const expired = new Set(runs.filter(isExpired).map(({ run }) => run));
  // An operator has started to apply, resume or roll back an old run. The next pass takes that into account.
  const isOutdated = async (reader: Reader): Promise<boolean> =>
    (await runSummariesAfter(reader, { started: readAt, run: '' }, Number.MAX_SAFE_INTEGER)).some(
      ({ run, plan, resumes, undoes, returnsTo }) =>
        !known.has(run) &&
        (returnsTo !== undefined || [plan, resumes, undoes].some((other) => other !== null && expired.has(other))),
    );
  return dropRuns(pass, [...unneeded], { limits, isOutdated });
}

async function readRuns(pass: Pass): Promise<readonly RunSummary[]> {
  const runs: RunSummary[] = [];
  for (;;) {
    const page = await runSummariesAfter(pass.database, runs.at(-1) ?? { started: -1, run: '' }, BATCH_ROWS);
    runs.push(...page);
    if (page.length < BATCH_ROWS) return runs;
    await pause(pass);
  }
}

/**
 * Returns the runs that record whether a cluster backup is complete. Without them, a partial backup could displace the
 * last good one.
 */
async function neededByBackups({ database }: Pass, runs: readonly RunSummary[]): Promise<readonly RunId[]> {
  const versions = await artifactVersions(database);
  return runs.filter(({ mode, ticket }) => mode === 'apply' && versions.has(ticket)).map(({ run }) => run);
}

/** Returns the last plan of an applied site, and the last plans with changes since its last apply. */
async function latestPlans(
  { database }: Pass,
  site: string,
  runs: readonly RunSummary[],
): Promise<readonly RunSummary[]> {
  const lastApply = runs.findLastIndex(({ mode, intent }) => mode === 'apply' && intent !== 'recipe');
  const applied = new Set(runs.map(({ plan }) => plan));
  const unapplied = runs
    .slice(lastApply + 1)
    .filter(({ run, mode, outcome }) => mode === 'plan' && outcome === 'changed' && !applied.has(run))
    .filter(({ intent, operator }) => intent !== 'check' && operator !== 'schedule');
  const last = (await appliedOf(database, site)).size > 0 ? runs.filter(({ mode }) => mode === 'plan').slice(-1) : [];
  return [...unapplied.slice(-MAX_UNAPPLIED_PLANS), ...last];
}

/** Keeps the runs that a retained run resumed, because a resumed run records only the remaining work. */
function keepResumed(runs: readonly RunSummary[], unneeded: Set<RunId>): void {
  for (const { run, resumes } of runs.toReversed())
    if (resumes !== null && !unneeded.has(run)) unneeded.delete(resumes);
}

interface Guards {
  /** The rollback limit that deleting an apply implies. */
  readonly limits: ReadonlyMap<RunId, { readonly site: string; readonly term: number }>;
  readonly isOutdated: (reader: Reader) => Promise<boolean>;
}

/** Each run is deleted in one transaction, so neither a crash nor a backup ever sees half of one. */
async function dropRuns(pass: Pass, runs: readonly RunId[], { limits, isOutdated }: Guards): Promise<number> {
  let dropped = 0;
  let turnEnds = 0;
  for (const run of runs) {
    if (performance.now() >= turnEnds) {
      await pause(pass);
      if (await isOutdated(pass.database)) break;
      turnEnds = performance.now() + TURN_MS;
    }
    const limit = limits.get(run);
    const raise = limit === undefined ? [] : [raiseRollbackLimit(limit.site, limit.term)];
    let isNeeded = false;
    const dropUnlessNeeded = decideWrites(async (reader) => {
      isNeeded = (await isOutdated(reader)) || (await approvalOf(reader, run))?.state === 'open';
      return isNeeded ? [] : [...raise, dropRun(run)];
    });
    await commit(pass.database, dropUnlessNeeded);
    if (!isNeeded) dropped++;
  }
  return dropped;
}
