import type { Output, RunId, RunRow } from '@rolecall/protocol';
import { foldNames } from '@rolecall/protocol/fold-names';
import { partsOfInstance, titleOf } from '@rolecall/protocol/id-parts';
import { hasFailed } from '@rolecall/protocol/run-result';
import { filterAsync } from '../../async-arrays.ts';
import { seesRun } from '../../auth/operators/visibility.ts';
import type { Caller, Handlers } from '../../contract/handler.ts';
import { realSiteName } from '../../plan/recipe/drill.ts';
import { existing } from '../../run/prepare/start.ts';
import type { Database } from '../../store/core/database.ts';
import { lastBackupRuns } from '../../store/runs/recipe-runs.ts';
import { controlEvents, countChangesByRun, countEvents, instanceResults } from '../../store/runs/run-summaries.ts';
import { findRun, listRuns } from '../../store/runs/runs.ts';
import type { RecipeUses } from './recipe-uses.ts';

const MAX_RUNS = 20_000;
const MAX_RESULTS = 50;

const isVisible = async (database: Database, { operator, reach }: Caller, { run }: RunRow): Promise<boolean> =>
  reach === undefined || (await seesRun({ database, operator, reach }, run));

async function summaryOf(database: Database, run: RunId): Promise<Output<'runs.summary'>> {
  await existing(database, run);
  const kind = (await findRun(database, run))?.mode === 'plan' ? 'planned' : 'ended';
  // Read in this order, so that a finished run never lacks results.
  const events = await controlEvents(database, run);
  const latest = new Map((await instanceResults(database, run, kind)).map((result) => [result.instance, result]));
  const groups = Map.groupBy(
    latest.values(),
    ({ instance, outcome, message }) => `${outcome} ${message?.replaceAll(partsOfInstance(instance).host, '')}`,
  );
  const results = [...groups.values()].flatMap((same) =>
    same.slice(0, 1).map(({ outcome, code, message }) => ({
      outcome,
      count: same.length,
      names: foldNames(same.map(({ instance }) => titleOf(instance))),
      fault: code === null || message === null ? null : { code, message },
    })),
  );
  results.sort((a, b) => Number(b.outcome === 'failed') - Number(a.outcome === 'failed') || b.count - a.count);
  const more = Math.max(0, results.length - MAX_RESULTS);
  return { length: await countEvents(database, run), events, results: results.slice(0, MAX_RESULTS), more };
}

/** API methods that summarise runs without replaying their events. */
export const summaryHandlers = (
  database: Database,
  recipeUses: RecipeUses,
): Handlers<'runs.summary' | 'runs.activity' | 'runs.backups'> => ({
  'runs.summary': ({ run }) => summaryOf(database, run),
  'runs.activity': async ({ times }, caller) => {
    const all = await listRuns(database, MAX_RUNS, { mode: 'apply', since: times[0], until: times.at(-1) });
    const runs = await filterAsync(all, (row) => isVisible(database, caller, row));
    const changes = await countChangesByRun(
      database,
      runs.map(({ run }) => run),
    );
    const byPeriod = Map.groupBy(runs, ({ started }) => times.findLastIndex((time) => time <= started));
    const periods = times.slice(1).map((_, index) => {
      const rows = byPeriod.get(index) ?? [];
      return {
        applies: rows.length,
        failed: rows.filter(({ outcome }) => hasFailed(outcome)).length,
        changes: rows.reduce((sum, { run }) => sum + (changes.get(run) ?? 0), 0),
      };
    });
    return { periods, truncated: all.length === MAX_RUNS };
  },
  'runs.backups': async (_, caller) => {
    const applied = (await recipeUses.find('backup', caller.reach)).filter(({ site }) => realSiteName(site) === site);
    const clusters = new Map<string, Output<'runs.backups'>[number]>(
      applied.map(({ site, use }) => [`${site} ${use}`, { site, use, backup: null, drill: null }]),
    );
    for (const { site, use, kind, run } of await lastBackupRuns(database)) {
      const key = `${realSiteName(site)} ${use}`;
      const [cluster, row] = [clusters.get(key), await findRun(database, run)];
      if (cluster !== undefined && row !== undefined && (await isVisible(database, caller, row)))
        clusters.set(key, { ...cluster, [kind]: row });
    }
    return [...clusters.values()];
  },
});
