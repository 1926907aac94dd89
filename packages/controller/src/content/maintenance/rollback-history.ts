import type { RunId } from '@rolecall/protocol';
import { appliedOf } from '../../store/applied/applied.ts';
import { deploymentsBefore, deploymentsOf } from '../../store/versions/deployments.ts';
import { desiredOf, siteVersions } from '../../store/versions/site-versions.ts';
import { type Pass, pause } from './pass.ts';

/** This many of a site's latest applies can always be rolled back, regardless of age. */
const MIN_ROLLBACKS = 5;
/** A rollback can always return to this many of a site's latest versions. */
const MIN_VERSIONS = 10;

/** The runs of one site that its record of versions refers to. */
export interface RollbackHistory {
  readonly needed: ReadonlySet<RunId>;
  /** Deployments that can no longer be rolled back once any of them is pruned, newest first. */
  readonly older: readonly { readonly run: RunId; readonly term: number }[];
}

/**
 * Finds the runs that must be kept for rollbacks. A rollback has to know every later change, so this keeps an unbroken range
 * of recent deployments, together with what each of them would restore.
 *
 * @param recent - Runs that must remain possible to roll back.
 * @param pinned - Runs that are kept for another reason.
 */
export async function findRollbackHistory(
  pass: Pass,
  site: string,
  { recent, pinned }: { readonly recent: ReadonlySet<RunId>; readonly pinned: ReadonlySet<RunId> },
): Promise<RollbackHistory> {
  const { database } = pass;
  const [deployments, versions] = await Promise.all([deploymentsOf(database, site), siteVersions(database, site)]);
  const isApplied = (await appliedOf(database, site)).size > 0;
  const count = Math.max(isApplied ? MIN_ROLLBACKS : 0, deployments.findLastIndex(({ run }) => recent.has(run)) + 1);
  const needed = new Set(deployments.map(({ run }) => run).filter((run) => pinned.has(run)));
  const numbers = new Set([(await desiredOf(database, site)).version]);
  for (const { run, undoes, desiredBefore } of deployments.slice(0, count)) {
    for (const other of [
      run,
      undoes,
      desiredBefore.run,
      ...desiredBefore.baselines,
      ...(await deploymentsBefore(database, run)),
    ])
      if (other !== null) needed.add(other);
    numbers.add(desiredBefore.version);
    await pause(pass);
  }
  for (const { sourceRun, version } of deployments.filter(({ run }) => needed.has(run))) {
    needed.add(sourceRun);
    numbers.add(version);
  }
  // The newest version always stays, so that its number is not used again.
  for (const [index, { version, run, trustedRun }] of versions.entries())
    if (numbers.has(version) || index < (isApplied ? MIN_VERSIONS : 1)) needed.add(run).add(trustedRun);
  return { needed, older: deployments.slice(count) };
}
