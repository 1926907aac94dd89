import type { HostName, Sha256, Tag } from '@rolecall/protocol';
import { instanceId } from '@rolecall/protocol/id-parts';
import { isOkOrChanged } from '@rolecall/protocol/ok-or-changed';
import type { Caller } from '../../contract/handler.ts';
import { secretsOfCatalog } from '../../plan/secrets/catalog-secrets.ts';
import { appliedCatalog } from '../../store/applied/applied.ts';
import { siteDrift } from '../drift/drift.ts';
import { isUpToDate } from '../state/instance-status.ts';
import type { RunState } from '../state/state.ts';
import { refuseCutShort } from '../unattended/calendars.ts';
import { applyRequest, type FinishedRun, limitedLike, planRequest, runToEnd, waitForRun } from '../unattended/runs.ts';
import type { Change } from './change.ts';
import { refuseChangedFacts } from './changed-facts.ts';
import { type AutomaticDeps, blocked, OPERATOR } from './deps.ts';

/** Offline hosts are brought up to date when they return, so that the apply does not wait for them. */
const limitWithout = (hosts: ReadonlySet<HostName>): string =>
  ['linked = true', ...[...hosts].map((host) => `host != ${host}`)].join(' and ');

/** Starts runs with the limits of the version's operator, and waits for them. */
function runnerFor({ planning, methods, signal }: AutomaticDeps, { version, term, uses, excluded }: Change) {
  const deps = { database: planning.services.database, methods };
  const unattended = { cause: 'automatic', term } as const;
  const caller = limitedLike(deps.database, version, { operator: OPERATOR, access: 'operate', signal, unattended });
  // The operator skipped preflight checks for the hosts that they knew.
  const request = {
    ...planRequest(version),
    skips: undefined,
    limit: limitWithout(excluded),
    tags: [...uses] as string[] as Tag[],
  };
  return {
    plan: (bundle: Sha256) => runToEnd(deps, { ...request, bundle }, caller),
    apply: (plan: FinishedRun) => runToEnd(deps, applyRequest(plan), caller),
  };
}

/** A moved branch, a changed secret or drift must not reach the other hosts just because one has come or gone. */
function refusePendingChanges(plan: FinishedRun, { baseline }: Change): void {
  const pending = plan.instances
    .values()
    .find(({ instance, job, planned }) =>
      job === null ? baseline.instances.has(instance) && !isUpToDate(planned) : planned?.outcome === 'changed',
    );
  if (plan.finished?.fault != null) throw blocked(`plan ${plan.run} failed: ${plan.finished.fault.message}`);
  if (pending === undefined) return;
  throw blocked(`${pending.instance} is not up to date (see plan ${plan.run}). Apply the site`);
}

async function refuseDrift(deps: AutomaticDeps, { version, outdated }: Change): Promise<void> {
  const { database, hub } = deps.planning.services;
  const caller: Caller = { operator: OPERATOR, access: 'operate', signal: deps.signal };
  await waitForRun(deps, await deps.checkDrift(version.site, caller), caller);
  const { drifted = [], unknown = [] } = (await siteDrift(database, version.site)) ?? {};
  const found = [...drifted, ...unknown].find(
    ({ use, host }) => hub.isLinked(host) && outdated.has(instanceId(use, host)),
  );
  if (found === undefined) return;
  throw blocked(`${instanceId(found.use, found.host)} has drifted, or could not be checked. Apply the site`);
}

/** An outdated instance has no baseline, and neither a changed secret nor a moved branch counts as drift. */
async function refuseNewInputs(
  { planning: { services } }: AutomaticDeps,
  plan: FinishedRun,
  { version, outdated }: Change,
): Promise<void> {
  const { database, secrets } = services;
  for (const { instance, planned } of plan.instances.values()) {
    if (!outdated.has(instance) || isUpToDate(planned)) continue;
    const checkout = planned?.changes.find(({ kind, action }) => kind === 'git' && action === 'update');
    if (checkout !== undefined)
      throw blocked(
        `${instance} would also update the checkout ${checkout.key} (see plan ${plan.run}). Apply the site`,
      );
    const catalog = await appliedCatalog(database, version.site, instance);
    const changed = (catalog ? await secretsOfCatalog(services, catalog) : []).find(
      (applied) =>
        secrets.look(applied.name, () => true) && secrets.versions([applied.name])[0]?.version !== applied.version,
    );
    if (changed !== undefined)
      throw blocked(`${instance} would also get a new value of the secret ${changed.name}. Apply the site`);
  }
}

/** A tag also selects other uses of a role with that name. */
function refuseOtherWork({ instances }: RunState, { uses }: Change): void {
  const other = instances.values().find(({ use, gone, job }) => gone || (job === null && !uses.has(use)));
  if (other === undefined) return;
  throw blocked(`the apply would also ${other.gone ? 'remove' : 'change'} ${other.instance}. Apply the site`);
}

const failedHostsOf = ({ instances }: RunState): readonly HostName[] =>
  instances
    .values()
    .filter(({ job, outcome, planned }) => job === null && (outcome ?? planned?.outcome) === 'failed')
    .map(({ host }) => host);

/** The reason why a change failed. */
export interface Failure {
  readonly error: unknown;
  readonly hosts: readonly HostName[];
}

const failureOf = (state: FinishedRun): Failure | undefined =>
  isOkOrChanged(state.finished?.outcome)
    ? undefined
    : {
        error: blocked(`run ${state.run} ended with the outcome ${state.finished?.outcome}`),
        hosts: failedHostsOf(state),
      };

/**
 * Plans and applies a change. Returns undefined if it succeeded.
 * @throws ControllerError if the change needs an operator
 */
export async function applyChange(deps: AutomaticDeps, change: Change): Promise<Failure | undefined> {
  const run = runnerFor(deps, change);
  if (change.baseline.instances.size > 0) refusePendingChanges(await run.plan(change.baseline.bundle), change);
  if (change.outdated.size > 0) await refuseDrift(deps, change);
  const plan = await run.plan(change.bundle);
  if (plan.finished?.outcome === 'failed') return failureOf(plan);
  refuseOtherWork(plan, change);
  await refuseNewInputs(deps, plan, change);
  if (change.outdated.size > 0) await refuseChangedFacts(deps, plan, change);
  if ([...plan.rollouts.values()].some(({ gateAt }) => gateAt !== null))
    throw blocked('the rollout has a manual gate. Apply the site');
  const applied = await run.apply(plan);
  await refuseCutShort(deps.planning.services.database, applied);
  return failureOf(applied);
}
