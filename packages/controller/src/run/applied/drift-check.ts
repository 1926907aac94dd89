import { ALL_AT_ONCE, type RunEventOf, type RunId, type Sha256 } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { isOkOrChanged } from '@rolecall/protocol/ok-or-changed';
import type { Caller } from '../../contract/handler.ts';
import type { Services } from '../../contract/services.ts';
import { currentVersionOf } from '../../plan/history/current-version.ts';
import { mapWithConcurrency } from '../../plan/index.ts';
import { isCurrent, recordDrift } from '../../store/applied/drift-results.ts';
import { commit, commitBatched, type StoreWrite } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import { createRun } from '../../store/runs/runs.ts';
import { type Comparison, compare, driftIn, findingOf } from '../drift/compare.ts';
import { withEditedCheckouts } from '../drift/edited-checkouts.ts';
import { changingRun, checkedSites, type Target, targetOf, targetsOf } from '../drift/targets.ts';
import { planOutcome } from '../state/plan-run.ts';
import { newRunId } from '../state/run-id.ts';
import type { RunLog } from '../state/run-log.ts';
import type { RunState } from '../state/state.ts';
import { commonOrigin } from './common-origin.ts';

/** Placeholder hash. A drift check does not evaluate a bundle. */
const NO_BUNDLE = '0'.repeat(64) as Sha256;

export interface DriftCheck {
  readonly run: RunId;
  /** Checks the hosts and finishes the run. */
  readonly work: (log: RunLog) => Promise<void>;
}

/** Creates a run that checks a site's hosts within the caller's scope. @throws ControllerError `no_site`, `not_allowed` */
export async function createDriftCheck(
  services: Services,
  site: string,
  { operator, reach }: Pick<Caller, 'operator' | 'reach'>,
): Promise<DriftCheck> {
  const { database } = services;
  const all = (await checkedSites(database)).includes(site) ? await targetsOf(database, site) : [];
  if (all.length === 0) throw new ControllerError('no_site', `the site ${site} is not applied on any host`);
  const targets = all.filter(({ host }) => reach?.has(host) ?? true);
  if (targets.length === 0)
    throw new ControllerError('not_allowed', `${operator} has no access to the hosts of ${site}`);
  const git = await commonOrigin(
    database,
    targets.flatMap(({ applied, writes }) => [applied?.sourceRun, ...writes.map(({ run }) => run)]),
  );
  const acceptWarnings = (await currentVersionOf(database, site))?.acceptWarnings;
  const run = newRunId();
  const created: RunEventOf<'created'> = {
    ...{ event: 'created', run, mode: 'plan', intent: { is: 'check' }, site, bundle: NO_BUNDLE, operator },
    ...{ term: 0, limit: null, plan: null, resumes: null, strict: false, simulate: false },
    ...(git && { git }),
    ...(acceptWarnings && { acceptWarnings }),
    ...(reach && { within: [...reach.where] }),
  };
  await commit(database, createRun(created));
  return { run, work: (log) => check(services, log, targets) };
}

/** Only instances with a finding get events, so a clean check stores the same few bytes for any number of hosts. */
async function check(services: Services, log: RunLog, targets: readonly Target[]): Promise<void> {
  const started = Date.now();
  const results = (await mapWithConcurrency(targets, (target) => checkTarget(services, target, started))).flat();
  const findings = results.filter(({ outcome, warnings }) => outcome !== 'ok' || warnings.length > 0);
  const clean = results.filter(({ outcome }) => outcome === 'ok');
  const note = `Drift check: ${clean.length} of ${targets.length} instances have not drifted`;
  await log.appendAll([
    ...(findings.length === 0 ? [] : [{ event: 'graph' as const, instances: findings.map(nodeOf) }, ...findings]),
    { event: 'noted', about: log.state.created?.site ?? '', note },
    { event: 'finished', outcome: planOutcome(findings), fault: null },
  ]);
}

/** Skips an instance that a run changes during the check, because that run's writes would look like drift. */
async function checkTarget(services: Services, { site, instance }: Target, started: number): Promise<Comparison[]> {
  const { database } = services;
  const target = await targetOf(database, site, instance);
  const isGone = target.applied === undefined && target.writes.length === 0;
  if (isGone || (await changingRun(database, target)) !== undefined) return [];
  const comparison = await compare(services, target);
  await commitBatched(database, recordDrift(target, findingOf(comparison, started)));
  return (await isCurrent(database, target, instance)) ? [comparison] : [];
}

const nodeOf = ({ instance }: Comparison, position: number): RunEventOf<'graph'>['instances'][number] => ({
  ...{ instance, position, after: [], catalog: null, secrets: [], maxUnavailable: ALL_AT_ONCE, formed: false },
  ...{ applied: null, gone: false, formerly: [], becomes: null, parts: [], locks: [], job: null },
});

/** An ordinary plan of the catalog that an instance already has counts as a check of that instance. */
export async function driftFromPlan(
  stores: { readonly database: Database; readonly blobs: Services['blobs'] },
  { created, instances }: RunState,
  planned: Comparison,
  started: number,
): Promise<readonly StoreWrite[]> {
  const { instance, outcome } = planned;
  const catalog = instances.get(instance)?.catalog;
  if (created?.intent.is !== 'converge' || catalog == null || !isOkOrChanged(outcome)) return [];
  const target = await targetOf(stores.database, created.site, instance);
  if (target.applied?.catalog !== catalog || target.applied.at > started || target.writes.length > 0) return [];
  if (instances.get(instance)?.applied !== catalog) return [];
  const found = await withEditedCheckouts(stores.blobs, catalog, planned);
  const changes = [...(await driftIn(stores, target, catalog, found))];
  return [recordDrift(target, findingOf({ ...planned, changes }, started))];
}
