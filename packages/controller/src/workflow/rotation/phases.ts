import { partsOfInstance, type Rotation } from '@rolecall/protocol';
import { companionOf } from '@rolecall/protocol/rotation';
import { hashOfParams } from '../../plan/secrets/rotation.ts';
import { refuseCutShort } from '../../run/unattended/calendars.ts';
import { admit } from '../../run/unattended/gate.ts';
import { applyRequest, runToEnd } from '../../run/unattended/runs.ts';
import { recordAuditEntry } from '../../store/access/audit.ts';
import { commit, type StoreWrite } from '../../store/core/commit.ts';
import { rotations } from '../../store/records.ts';
import { planAgain } from '../applied-version.ts';
import type { WorkflowDeps } from '../deps.ts';
import { failureOf, whenNotBusy } from '../runs.ts';
import { checkServers } from './check-servers.ts';
import {
  cannotRotate,
  checkTargets,
  holdersOf,
  refuseExternal,
  refuseHalfApplied,
  type Target,
  targetsOf,
} from './targets.ts';
import { awaitHolders, settledTargets } from './waiting.ts';

const MIN_LENGTH = 32;

/** A phase can be repeated from its start, which is how a rotation survives a crash. It ends by storing the next one. */
type Phase = (deps: WorkflowDeps, rotation: Rotation, signal: AbortSignal) => Promise<unknown>;

const moveTo = (rotation: Rotation, phase: Rotation['phase']): readonly StoreWrite[] => [
  rotations.put({ ...rotation, phase }),
  recordAuditEntry({ operator: rotation.operator, verb: 'secrets.rotate', subject: `${rotation.name} (${phase})` }),
];

async function planTarget(
  deps: WorkflowDeps,
  { operator }: Rotation,
  { version, servers, clients, instances }: Target,
  signal: AbortSignal,
) {
  const offline = instances.map((instance) => partsOfInstance(instance).host).find((host) => !deps.hub.isLinked(host));
  if (offline !== undefined)
    throw cannotRotate(`${offline} has the secret, but is offline. Bring it back, or revoke it`);
  // The limit excludes revoked hosts. A client that deferred its restart would keep the old value.
  const part = { limit: '*', tags: [...servers.map(({ use }) => use), ...clients], restarts: [...clients] };
  const planned = await planAgain(deps, version, part, { operator, signal, unattended: { cause: 'rotation' } });
  const missing = instances.find((instance) => !planned.plan.instances.has(instance));
  if (missing !== undefined)
    throw cannotRotate(`${missing} has the secret, but is not in plan ${planned.plan.run}. Apply the site first`);
  return planned;
}

/** Applies every role that has the secret, with its usual order and health checks. */
const applyEverywhere: Phase = (deps, rotation, signal) =>
  whenNotBusy(deps, signal, async () => {
    await awaitHolders(deps, rotation.name, signal);
    for (const target of await settledTargets(deps, rotation.name, signal)) {
      const { plan, caller } = await planTarget(deps, rotation, target, signal);
      const run = await runToEnd(deps, applyRequest(plan), caller);
      await refuseCutShort(deps.database, run);
      const failure = failureOf(run);
      if (failure !== undefined) throw cannotRotate(failure);
    }
  });

/** A client may have the new files without having read them. Only its server can tell. */
const checkSessions: Phase = async (deps, rotation, signal) => {
  if (rotation.aborted || rotation.force) return;
  await checkServers(deps, rotation, await settledTargets(deps, rotation.name, signal), signal);
};

const prepare: Phase = async (deps, rotation, signal) => {
  const { secrets } = deps;
  const { name } = rotation;
  refuseExternal(deps, name);
  const targets = await settledTargets(deps, name, signal);
  checkTargets(name, targets);
  await refuseHalfApplied(deps, name);
  for (const target of targets) {
    const { plan, caller } = await planTarget(deps, rotation, target, signal);
    await admit(deps.planning, plan, caller);
    const unknown = plan.instances.values().find(({ planned }) => planned?.fault);
    if (unknown !== undefined)
      throw cannotRotate(
        `${unknown.instance} cannot be planned: ${unknown.planned?.fault?.message}. If the site refers to a revoked host, remove that host, apply, and run this command again`,
      );
    // Commands without a guard run in every apply.
    const pending = plan.instances
      .values()
      .find(({ job, planned }) =>
        planned?.changes.some(({ action }) => job !== null || !['run', 'keep'].includes(action)),
      );
    if (pending !== undefined)
      throw cannotRotate(`${pending.instance} is not up to date (see plan ${plan.run}). Apply the site first`);
  }
  await checkServers(deps, rotation, targets, signal);
  const declared = targets.flatMap(({ document }) => document.secrets.filter((secret) => secret.name === name));
  const length = Math.max(...declared.flatMap(({ generate = MIN_LENGTH, minLength = 0 }) => [generate, minLength]));
  await secrets.set(companionOf(name, 'old'), secrets.current(name).value);
  await secrets.remove(companionOf(name, 'new'));
  await secrets.ensureGenerated([{ name: companionOf(name, 'new'), length }]);
  const servers = targets.flatMap(({ document, servers: uses }) =>
    uses.map((use) => [`${document.name}/${use.use}`, hashOfParams(use)]),
  );
  await commit(deps.database, ...moveTo({ ...rotation, servers: Object.fromEntries(servers) }, 'accept'));
};

/** The work of each phase. The roles learn the phase from the store whenever they are planned. */
export const PHASES: Readonly<Record<Exclude<Rotation['phase'], 'done'>, Phase>> = {
  prepare,
  async accept(deps, rotation, signal) {
    const { name } = rotation;
    await applyEverywhere(deps, rotation, signal);
    checkTargets(name, await targetsOf(deps, name));
    await deps.secrets.set(name, deps.secrets.current(companionOf(name, 'new')).value, () =>
      moveTo(rotation, 'switch'),
    );
  },
  async switch(deps, rotation, signal) {
    const { name } = rotation;
    await applyEverywhere(deps, rotation, signal);
    for (const { document } of await settledTargets(deps, name, signal)) {
      const behind = (await holdersOf(deps, document.name, name)).find(
        ({ secretVersion }) => secretVersion !== deps.secrets.current(name).version,
      );
      if (behind !== undefined) throw cannotRotate(`${behind.instance} still has the old value`);
    }
    await checkSessions(deps, rotation, signal);
    await commit(deps.database, ...moveTo(rotation, 'revoke'));
  },
  async revoke(deps, rotation, signal) {
    await applyEverywhere(deps, rotation, signal);
    await checkSessions(deps, rotation, signal);
    await commit(deps.database, ...moveTo(rotation, 'clean-up'));
  },
  async 'clean-up'(deps, rotation, signal) {
    await applyEverywhere(deps, rotation, signal);
    for (const value of ['old', 'new'] as const) await deps.secrets.remove(companionOf(rotation.name, value));
    await commit(deps.database, ...moveTo(rotation, 'done'));
  },
};
