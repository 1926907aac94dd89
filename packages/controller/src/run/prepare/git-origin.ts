import type { GitOrigin, Input } from '@rolecall/protocol';
import { applyOfBundle } from '../../store/applied-state.ts';
import type { Database } from '../../store/database.ts';
import { createdOf } from '../../store/runs.ts';

const ANY_TERM = 2 ** 31 - 1;

/** Returns the commit of a run. A recipe that reuses an applied bundle has the commit of that apply. */
export async function gitOriginOf(
  database: Database,
  site: string,
  { git, intent, bundle }: Input<'runs.start'>,
): Promise<GitOrigin | undefined> {
  if (git !== undefined || intent.is !== 'recipe') return git;
  const run = await applyOfBundle(database, site, bundle, ANY_TERM);
  return run && (await createdOf(database, run))?.git;
}
