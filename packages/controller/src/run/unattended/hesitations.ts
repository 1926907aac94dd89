import type { Freeze, RunEventOf } from '@rolecall/protocol';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { flatMapAsync } from '../../async-arrays.ts';
import { removesUnmanagedFiles } from '../../plan/conflicts/exclusive-rules.ts';
import type { PlanDeps } from '../../plan/index.ts';
import { whyKeyGoesBack } from '../../plan/jobs/jobs.ts';
import { storesData } from '../../plan/selection/stateful.ts';
import { appliedStates } from '../../store/applied/applied-state.ts';
import { createdOf } from '../../store/runs/runs.ts';
import { instanceVersions } from '../../store/versions/instance-versions.ts';
import { findVersion } from '../../store/versions/site-versions.ts';
import { hasEnded, isFrozen } from '../rollout/calendar.ts';
import { settingsOf } from '../rollout/settings.ts';
import { isFromCommit, mayRepeatJobs } from '../state/intent.ts';
import type { RunState } from '../state/state.ts';
import { renamesRevertedBy } from '../versions/reverted-renames.ts';

type Check = (planning: PlanDeps, plan: RunState, created: RunEventOf<'created'>) => Promise<readonly string[]>;

const repeatedJobs: Check = async ({ services, evaluatorOf }, plan, { bundle }) => {
  if (mayRepeatJobs(plan)) return [];
  const { instances } = plan;
  const site = await evaluatorOf(bundle).ask({ call: 'site' });
  const due = instances.values().flatMap(({ job, planned }) => (job !== null && planned?.outcome !== 'ok' ? job : []));
  return flatMapAsync(due, async (job) => (await whyKeyGoesBack(services.database, site, job)) ?? []);
};

/** A reviewed plan has shown the same files to a person. */
const unmanagedRemovals: Check = async (_, { instances }, { run, review }) =>
  instances
    .values()
    .flatMap(({ planned }) => planned?.changes ?? [])
    .filter((change) => review !== 'require' && removesUnmanagedFiles(change))
    .map(({ key }) => `plan ${run} would remove unmanaged files from ${key}`);

const dataRemovals: Check = async ({ services, evaluatorOf }, { instances }, { site }) => {
  const removed = (await appliedStates(services.database, site)).filter(
    ({ instance }) => instances.get(instance)?.gone,
  );
  return flatMapAsync(removed, async ({ instance, bundle }) => {
    const applied = bundle === null ? undefined : await evaluatorOf(bundle).ask({ call: 'site' });
    const name = applied?.uses.find(({ use }) => use === partsOfInstance(instance).use)?.role;
    const role = applied?.roles.find((other) => other.name === name);
    return role === undefined || storesData(role) ? [`${instance} would be removed, and may hold data`] : [];
  });
};

const covers = (other: Freeze, { from, until, timeZone }: Freeze): boolean =>
  other.timeZone === timeZone && other.until >= until && (other.from <= from || isFrozen(other, Date.now()));

/** The branch may simply not know a freeze that an operator has added by hand. */
const liftedFreezes: Check = async ({ services: { database }, evaluatorOf }, _, { site, bundle, cause }) => {
  if (cause !== 'commit') return [];
  const next = await evaluatorOf(bundle).ask({ call: 'site' });
  const versions = new Set((await appliedStates(database, site)).map(({ version }) => version));
  return flatMapAsync([...versions], async (number) => {
    const version = await findVersion(database, site, number);
    const origin = version && (await createdOf(database, version.run));
    if (origin === undefined || isFromCommit(origin)) return [];
    const applied = await evaluatorOf(origin.bundle).ask({ call: 'site' });
    return applied.uses.flatMap(({ use }) =>
      (settingsOf(applied, use).freezes ?? [])
        .filter((freeze) => !hasEnded(freeze, Date.now()))
        .filter((freeze) => !settingsOf(next, use).freezes?.some((other) => covers(other, freeze)))
        .map(({ name }) => `the commit would lift the freeze "${name}", which ${origin.operator} applied`),
    );
  });
};

const revertedRenames: Check = async (planning, _, { site, bundle, cause }) =>
  cause === 'commit' ? renamesRevertedBy(planning, site, bundle) : [];

/** Canaries that already have a change are not part of the next rollout, so that one would take it past its gate. */
const skippedGates: Check = async ({ services, evaluatorOf }, { instances }, { site, bundle, cause }) => {
  if (cause !== 'commit') return [];
  const next = await evaluatorOf(bundle).ask({ call: 'site' });
  const current = await instanceVersions(services.database, site);
  return next.uses.flatMap(({ use }) => {
    if (settingsOf(next, use).manualGate !== true) return [];
    const planned = (outcome: string) =>
      current.filter(
        ({ instance }) =>
          partsOfInstance(instance).use === use && instances.get(instance)?.planned?.outcome === outcome,
      );
    const [ahead, behind] = [planned('ok')[0], planned('changed').at(-1)];
    const continues = ahead && behind && ahead.version !== behind.version && ahead.term > behind.term;
    return continues ? [`the commit would continue an unfinished rollout of ${use}, which has a manual gate`] : [];
  });
};

const CHECKS = [skippedGates, revertedRenames, repeatedJobs, unmanagedRemovals, dataRemovals, liftedFreezes];

/** Returns the steps of a plan that only a person may take. */
export async function hesitationsIn(planning: PlanDeps, plan: RunState): Promise<readonly string[]> {
  const { created } = plan;
  if (created?.intent.is !== 'converge') return [];
  return [...new Set(await flatMapAsync(CHECKS, (check) => check(planning, plan, created)))];
}
