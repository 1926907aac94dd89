import type { HostName, InstanceId, JsonObject, Sha256 } from '@rolecall/protocol';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { prepare } from '../../plan/prepare.ts';
import { appliedStates } from '../../store/applied/applied-state.ts';
import type { Database } from '../../store/core/database.ts';
import { isRealChange, undo } from '../../store/fact-values/difference.ts';
import { changesByHost } from '../../store/facts/fact-history.ts';
import { sharedFactsOf } from '../../store/facts/facts.ts';
import { planningOf } from '../prepare/within.ts';
import { isUpToDate } from '../state/instance-status.ts';
import type { FinishedRun } from '../unattended/runs.ts';
import { loadBundle } from './affected.ts';
import type { Change } from './change.ts';
import { type AutomaticDeps, blocked } from './deps.ts';

type FactsByHost = ReadonlyMap<string, JsonObject>;

/** Returns what roles would have seen at a past time, for the hosts on which that differs from now. */
async function factsAt(database: Database, hosts: readonly string[], after: number): Promise<FactsByHost> {
  const past = new Map<string, JsonObject>();
  for (const [host, all] of await changesByHost(database, hosts, { after })) {
    const {
      usage: _,
      services: __,
      packages: ___,
      ...now
    } = ((await sharedFactsOf(database, host)) ?? {}) as JsonObject;
    const changes = all.filter((change) => isRealChange(change) && change.path.replace(/\..*/, '') in now);
    const batches = [...Map.groupBy(changes, ({ together }) => together).values()];
    if (batches.length > 0)
      past.set(
        host,
        batches.reduce<JsonObject>((facts, batch) => undo(facts, batch, null) as JsonObject, now),
      );
  }
  return past;
}

async function catalogsWith(
  deps: AutomaticDeps,
  plan: FinishedRun,
  { bundle }: Change,
  only: ReadonlySet<HostName>,
  assumedFacts: FactsByHost,
): Promise<ReadonlyMap<InstanceId, Sha256 | null>> {
  const planning = planningOf(deps.planning, plan);
  const { instances } = await prepare(
    { ...planning, services: { ...planning.services, assumedFacts } },
    { bundle, only, limit: null, tags: plan.created?.tags, recorded: plan.decided, observes: false },
  );
  return new Map(instances.map(({ instance, catalog }) => [instance, catalog]));
}

/**
 * An outdated instance has no baseline, so this evaluates it again with the facts from the time of its last apply.
 * @throws ControllerError if they give another result
 */
export async function refuseChangedFacts(deps: AutomaticDeps, plan: FinishedRun, change: Change): Promise<void> {
  const { database } = deps.planning.services;
  const changing = new Set(
    plan.instances
      .values()
      .filter(({ planned }) => !isUpToDate(planned))
      .map(({ instance }) => instance),
  );
  const states = (await appliedStates(database, change.version.site)).filter(
    ({ instance }) => change.outdated.has(instance) && changing.has(instance),
  );
  const joining: ReadonlySet<string> = change.joining;
  for (const [at, group] of Map.groupBy(states, (state) => state.at)) {
    const { site } = await loadBundle(deps, group[0]?.bundle ?? change.bundle);
    const past = await factsAt(
      database,
      Object.keys(site.hosts).filter((host) => !joining.has(host)),
      at,
    );
    if (past.size === 0) continue;
    // Nearly every instance has its own time, so evaluating all of them for each would be quadratic.
    const only = new Set(group.map(({ instance }) => partsOfInstance(instance).host));
    const before = await catalogsWith(deps, plan, change, only, past);
    const now = await catalogsWith(deps, plan, change, only, new Map());
    const found = group.find(({ instance }) => before.get(instance) !== now.get(instance));
    if (found !== undefined)
      throw blocked(`${found.instance} would also change because of new facts (see plan ${plan.run}). Apply the site`);
  }
}
