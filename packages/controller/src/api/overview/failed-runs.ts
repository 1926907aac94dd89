import type { FailedRun, RunRow } from '@rolecall/protocol';
import type { Reader } from '../../store/core/reader.ts';
import { unresolvedRuns, workOf } from '../../store/instances/instance-failures.ts';
import { failedSince, findRun } from '../../store/runs/runs.ts';

const DAY_MS = 86_400_000;

/** Returns the failed runs that have not been resolved, and then the other failures of the last day, each newest first. */
export async function failedRuns(reader: Reader, now: number): Promise<readonly FailedRun[]> {
  // In this order, so that a run that fails in between does not look resolved.
  const recent = await failedSince(reader, now - DAY_MS);
  const unresolved = await unresolvedRuns(reader);
  const open = (await Promise.all(unresolved.map(({ run }) => findRun(reader, run)))).flatMap((row) => row ?? []);
  // An instance that fails again names only its latest run.
  const isResolved = ({ run, site, kind, started, finished }: RunRow): boolean =>
    !unresolved.some((failure) => {
      const isInStreak = failure.firstAt <= (finished ?? started) && started <= failure.lastAt;
      return failure.run === run || (failure.site === site && failure.work === workOf(kind) && isInStreak);
    });
  return [...new Map([...open, ...recent].map((row) => [row.run, row])).values()]
    .map((row) => ({ ...row, mended: row.kind !== 'ansible' && isResolved(row) }))
    .sort((a, b) => Number(a.mended) - Number(b.mended) || b.started - a.started);
}
