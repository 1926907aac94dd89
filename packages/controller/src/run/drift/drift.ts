import type { HostName, SiteDrift } from '@rolecall/protocol';
import { withSummary } from '@rolecall/protocol/drift-summary';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { describeRunWarning } from '@rolecall/protocol/run-diagnostics';
import { mergeWarnings } from '@rolecall/protocol/run-result';
import { currentVersionOf } from '../../plan/history/current-version.ts';
import { mapWithConcurrency } from '../../plan/map-with-concurrency.ts';
import { driftResult } from '../../store/applied/drift-results.ts';
import type { Database } from '../../store/core/database.ts';
import { findRun } from '../../store/runs/runs.ts';
import { checkedSites, targetsOf, whyUnsettled } from './targets.ts';

/** Returns the drift of every site that has anything on a managed host. */
export async function driftOf(database: Database): Promise<SiteDrift[]> {
  const sites: SiteDrift[] = [];
  for (const site of await checkedSites(database)) {
    const drift = await siteDrift(database, site);
    if (drift !== undefined) sites.push(drift);
  }
  return sites;
}

/** Returns what the last checks found for a site, or for one of its hosts. Undefined if nothing is applied there. */
export async function siteDrift(database: Database, site: string, host?: HostName): Promise<SiteDrift | undefined> {
  const rows = await mapWithConcurrency(await targetsOf(database, site, host), async (target) => ({
    ...partsOfInstance(target.instance),
    target,
    result: await driftResult(database, site, target.instance),
    unsettled: await whyUnsettled(database, target),
  }));
  if (rows.length === 0) return undefined;
  const runs = new Set(
    rows.flatMap(({ target }) => [target.applied ?? [], target.writes].flat().map(({ run }) => run)),
  );
  const times = (await Promise.all([...runs].map(async (run) => findRun(database, run)))).map(
    (run) => run?.finished ?? run?.started ?? 0,
  );
  // An apply verifies an instance too. The oldest time is reported, so a check of a few hosts does not vouch for the rest.
  const verified = rows.map(({ result, target }) => result?.checked ?? target.applied?.at ?? Number.POSITIVE_INFINITY);
  const found = mergeWarnings(rows.map(({ host, result }) => ({ host, warnings: result?.warnings ?? [] })));
  const acceptances = found.length === 0 ? [] : (await currentVersionOf(database, site))?.acceptWarnings;
  const warnings = found.filter((warning) => describeRunWarning(warning, acceptances).accepted === undefined);
  return withSummary({
    site,
    ...(warnings.length > 0 && { warnings }),
    applied: times.reduce((a, b) => Math.max(a, b)),
    checked: rows.some(({ result }) => result !== undefined) ? verified.reduce((a, b) => Math.min(a, b)) : null,
    away: [...new Set(rows.filter(({ result }) => result?.offline).map((row) => row.host))],
    drifted: rows.flatMap(({ host, use, result }) =>
      result?.since == null
        ? []
        : [
            {
              host,
              use,
              since: result.since,
              seen: result.checked,
              changes: [...result.changes],
              ...(result.edit && { edit: result.edit }),
            },
          ],
    ),
    unknown: rows.flatMap(({ host, use, result, unsettled }) => {
      const why = result?.problem ?? unsettled;
      return why === undefined ? [] : [{ host, use, why }];
    }),
  });
}
