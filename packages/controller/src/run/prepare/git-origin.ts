import type { GitOrigin, Input } from '@rolecall/protocol';
import type { Prepared } from '../../plan/index.ts';
import { realSiteName } from '../../plan/recipe/drill.ts';
import { appliedStates, newestFirst } from '../../store/applied/applied-state.ts';
import type { Database } from '../../store/core/database.ts';
import { commonOrigin } from '../applied/common-origin.ts';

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
  const states = newestFirst(await appliedStates(database, realSiteName(site.name)));
  return commonOrigin(database, [states.find((state) => state.bundle === bundle)?.sourceRun]);
}
