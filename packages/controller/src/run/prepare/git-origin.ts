import type { GitOrigin, Input } from '@rolecall/protocol';
import type { Prepared } from '../../plan/index.ts';
import { realSiteName } from '../../plan/recipe/drill.ts';
import { applyOfBundle } from '../../store/applied-state.ts';
import type { Database } from '../../store/database.ts';
import { createdOf } from '../../store/runs.ts';
import { commonOrigin } from '../applied/common-origin.ts';

const ANY_TERM = 2 ** 31 - 1;

/** Returns the commit of a run. A recipe that reuses an applied bundle has the commit of that apply. */
export async function gitOriginOf(
  database: Database,
  { site, restores = [] }: Prepared,
  { git, intent, bundle }: Input<'runs.start'>,
): Promise<GitOrigin | undefined> {
  // A rollback has the commit that it restores.
  if (intent.is === 'undo')
    return commonOrigin(
      database,
      restores.map(({ version }) => version.run),
    );
  if (git !== undefined || intent.is !== 'recipe') return git;
  const run = await applyOfBundle(database, realSiteName(site.name), bundle, ANY_TERM);
  return run && (await createdOf(database, run))?.git;
}
