import type { GitOrigin, RunId } from '@rolecall/protocol';
import type { Database } from '../../store/core/database.ts';
import { createdOf } from '../../store/runs/runs.ts';

/** Returns the commit that all of these runs have applied, or undefined if there is no single one. */
export async function commonOrigin(
  database: Database,
  runs: readonly (RunId | null | undefined)[],
): Promise<GitOrigin | undefined> {
  let common: GitOrigin | undefined;
  for (const run of new Set(runs)) {
    const git = run ? (await createdOf(database, run))?.git : undefined;
    if (git === undefined || (common ?? git).commit !== git.commit) return undefined;
    if (!common?.dirty) common = git;
  }
  return common;
}
