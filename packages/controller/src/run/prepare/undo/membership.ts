import type { RoleDocument, RunEventOf, Sha256, UseName } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { listReasons } from '../../../plan/downtime-refusal.ts';
import { formsCluster } from '../../../plan/graph/forms-cluster.ts';
import type { PlanDeps } from '../../../plan/index.ts';
import { appliedOf } from '../../../store/applied/applied.ts';
import { clusterRecord } from '../../../store/applied/cluster-records.ts';
import { findDeployment, instancesBefore } from '../../../store/versions/deployments.ts';
import type { InstanceState } from '../../state/instance-state.ts';
import type { RunState } from '../../state/state.ts';

type Created = RunEventOf<'created'>;

/** Whether members hold state that restoring files cannot hand over, such as data, a vote or open calls. */
const isStateful = (role: RoleDocument): boolean =>
  formsCluster({ role }) && ((role.recipes ?? []).length > 0 || (role.identity ?? []).length > 0);

const isAdded = ({ applied, becomes, gone }: InstanceState): boolean => applied === null && becomes !== null && !gone;
const isRemoved = ({ applied, becomes }: InstanceState): boolean => applied !== null && becomes === null;

/**
 * Refuses to roll back a run that changed the membership of a stateful cluster. A rollback only restores files and
 * services, so it would stop a member that the cluster still counts, or start one that the cluster has forgotten.
 * @throws ControllerError `not_undoable`
 */
export async function refuseMembershipChange(
  deps: PlanDeps,
  created: Created,
  state: RunState,
  changed: readonly InstanceState[],
): Promise<void> {
  const { database } = deps.services;
  const before = await instancesBefore(database, created.run);
  const moved = changed.filter((member) => isAdded(member) || isRemoved(member));
  for (const [use, members] of Map.groupBy(moved, (member) => member.use)) {
    const removed = members.filter(isRemoved);
    const earlier = removed[0] && (await findDeployment(database, before.get(removed[0].instance)?.deployment));
    const role = await roleOf(deps, (earlier ?? created).bundle, use);
    if (role === undefined || !isStateful(role)) continue;
    if (removed.length === 0) await refuseAdded(deps, created, state, { use, role, added: members });
    else {
      const hint = `add ${hostsOf(removed)} to ${use} in the site again and apply, so that the role checks its data first`;
      throw notUndoable(created, `it removed ${hostsOf(removed)} from ${use}`, hint);
    }
  }
}

interface Growth {
  readonly use: UseName;
  readonly role: RoleDocument;
  readonly added: readonly InstanceState[];
}

async function refuseAdded(
  { services }: PlanDeps,
  created: Created,
  state: RunState,
  { use, role, added }: Growth,
): Promise<void> {
  const { database } = services;
  const isNew = new Set(added.map(({ instance }) => instance));
  const applied = [...(await appliedOf(database, created.site)).keys()].filter((id) => partsOfInstance(id).use === use);
  if (applied.some((instance) => !isNew.has(instance))) {
    const hint = role.recipes?.includes('decommission')
      ? `remove each new member with: controller decommission ${added[0]?.instance}`
      : (role.cannot?.decommission ?? `the role ${role.name} cannot remove members`);
    throw notUndoable(created, `it added ${hostsOf(added)} to ${use}, which may now hold data or votes`, hint);
  }
  const isFounding = state.decided.some((decision) => decision.use === use && decision.founding);
  const neverFormed =
    role.has.includes('clusterProbe') && (await clusterRecord(database, created.site, use))?.formed !== true;
  // It is safe to undo a first apply that failed before the cluster served anything.
  if (applied.length === 0 || (isFounding && neverFormed)) return;
  const hint = `to finish an interrupted run, apply the site again; to stop and remove ${use} on purpose, delete it from the site and apply`;
  throw notUndoable(created, `it created or took over ${use}, which may now be in use`, hint);
}

async function roleOf(deps: PlanDeps, bundle: Sha256, use: UseName): Promise<RoleDocument | undefined> {
  const { uses, roles } = await deps.evaluatorOf(bundle).ask({ call: 'site' });
  const role = uses.find((other) => other.use === use)?.role;
  return roles.find(({ name }) => name === role);
}

const hostsOf = (members: readonly InstanceState[]): string => listReasons(members.map(({ host }) => host));

const notUndoable = ({ run }: Created, why: string, hint: string): ControllerError =>
  new ControllerError('not_undoable', `cannot roll back run ${run}: ${why}`, { hint });
