import type { HostName, Output, Rotation, SecretName } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { rotatedSecretOf } from '@rolecall/protocol/rotation';
import { filterAsync } from '../../async-arrays.ts';
import type { Handlers } from '../../contract/handler.ts';
import { secretsOfCatalog } from '../../plan/secrets/catalog-secrets.ts';
import { isWaitOver, WindowClosed } from '../../run/unattended/calendars.ts';
import { holdWrites, nameOfWork, type Work } from '../../run/unattended/held.ts';
import { recordAuditEntry } from '../../store/access/audit.ts';
import { secretsDeliveredTo } from '../../store/access/secret-deliveries.ts';
import { currentSecrets } from '../../store/access/secrets.ts';
import { appliedCatalogsOn } from '../../store/applied/applied-catalogs.ts';
import { commit, type StoreWrite } from '../../store/core/commit.ts';
import { findHost } from '../../store/hosts/hosts.ts';
import { heldWork, positions, rotationRequests, rotations } from '../../store/records.ts';
import type { WorkflowDeps } from '../deps.ts';
import { errorText, openApplies } from '../runs.ts';
import type { RetryIfTransient } from '../tasks.ts';
import { PHASES } from './phases.ts';
import { cannotRotate, checkTargets, lockoutWarning, refuseExternal, targetsOf } from './targets.ts';
import { SiteOccupied } from './waiting.ts';

const DELIVERIES = 'secret-deliveries';

/** Notes since when deliveries have been recorded, or 0 if no secret is older than the record. */
export async function beginRecordingDeliveries({ database }: Pick<WorkflowDeps, 'database'>): Promise<void> {
  if ((await positions.get(database, DELIVERIES)) !== undefined) return;
  await commit(
    database,
    positions.put({ name: DELIVERIES, at: (await currentSecrets(database)).length > 0 ? Date.now() : 0 }),
  );
}

function requireHost({ database }: WorkflowDeps, host: HostName): void {
  if (findHost(database, host) === undefined)
    throw new ControllerError('unknown_host', `no host is named ${host}. List them with: controller hosts`);
}

async function secretsSeenBy(deps: WorkflowDeps, host: HostName): Promise<SecretName[]> {
  const names = [...(await secretsDeliveredTo(deps.database, host))];
  for (const catalog of await appliedCatalogsOn(deps.database, host))
    names.push(...(await secretsOfCatalog(deps, catalog)).map(({ name }) => name));
  // The backups of a host's identity files came from that host.
  const identities = (await currentSecrets(deps.database))
    .map(({ name }) => name)
    .filter((name) => name.startsWith('identity/') && name.split('/')[3] === host);
  return [...new Set([...names.map(rotatedSecretOf), ...identities])].sort() as SecretName[];
}

/** A request stands for its rotation once the previous rotation of that secret is done. */
async function listRotations({ database }: WorkflowDeps): Promise<Rotation[]> {
  const requests = await rotationRequests.list(database);
  const all = new Map((await rotations.list(database)).map((rotation) => [rotation.name, rotation]));
  for (const request of requests)
    if ((all.get(request.name)?.phase ?? 'done') === 'done') all.set(request.name, request);
  return [...all.values()];
}

/** Resumes a stopped rotation. Returns the writes that request a new one, if that is needed. */
async function resumeOrRequest(
  { database }: WorkflowDeps,
  name: SecretName,
  operator: string,
  { isExposed, force }: { readonly isExposed: boolean; readonly force: boolean },
): Promise<readonly StoreWrite[]> {
  const current = await rotations.update(database, name, (rotation) => [
    { ...rotation, error: undefined, ...(force && { force }) },
  ]);
  // A lost host may already know the new value of a rotation that is under way.
  const isCovered = current !== undefined && current.phase !== 'done' && (!isExposed || current.phase === 'prepare');
  const entry = recordAuditEntry({
    operator,
    verb: 'secrets.rotate',
    subject: `${name} (${force ? 'forced' : 'requested'})`,
  });
  return isCovered ? [entry] : [entry, rotationRequests.put({ name, operator, phase: 'prepare', servers: {}, force })];
}

async function preview(deps: WorkflowDeps, name: SecretName): Promise<Output<'rotations.preview'>[number]> {
  try {
    refuseExternal(deps, name);
    const targets = await targetsOf(deps, name);
    checkTargets(name, targets);
    return {
      name,
      warning: lockoutWarning(targets),
      servers: targets.flatMap(({ document, servers }) => servers.map(({ use }) => `${document.name}/${use}`)),
      clients: targets.flatMap(({ document, clients }) => clients.map((use) => `${document.name}/${use}`)),
    };
  } catch (error) {
    // One broken site must not keep an operator from revoking a lost host.
    return { name, servers: [], clients: [], refusal: errorText(error) };
  }
}

/** A caller may have skipped the preview. */
async function warningsAbout(deps: WorkflowDeps, names: readonly SecretName[]): Promise<Output<'rotations.start'>> {
  const warnings: string[] = [];
  for (const name of names) {
    const { refusal, warning = refusal } = await preview(deps, name);
    if (warning !== undefined) warnings.push(`${name}: ${warning}`);
  }
  return warnings.length === 0 ? {} : { warnings };
}

export const rotationHandlers = (
  deps: WorkflowDeps,
): Handlers<'rotations.preview' | 'rotations.start' | 'rotations.abort' | 'rotations.seenBy' | 'rotations.list'> => ({
  'rotations.list': () => listRotations(deps),
  'rotations.preview': async ({ of }) => {
    if ('host' in of) requireHost(deps, of.host);
    else deps.secrets.current(of.name);
    const previews = [];
    for (const name of 'host' in of ? await secretsSeenBy(deps, of.host) : [of.name])
      previews.push(await preview(deps, name));
    return previews;
  },
  'rotations.start': async ({ name, force = false }, { operator }) => {
    deps.secrets.current(name);
    const warnings = await warningsAbout(deps, [name]);
    await commit(deps.database, ...(await resumeOrRequest(deps, name, operator, { isExposed: false, force })));
    return warnings;
  },
  'rotations.abort': async ({ name }, { operator }) => {
    const refusal = cannotRotate(
      `only a rotation that has stopped in the phase prepare or accept can be aborted, and ${name} has none`,
    );
    const aborted = await rotations.update(deps.database, name, ({ error, ...rotation }) => {
      if (error === undefined || !['prepare', 'accept'].includes(rotation.phase)) throw refusal;
      // The secret still has its old value, so `revoke` revokes the new one.
      return [
        { ...rotation, aborted: true, phase: rotation.phase === 'accept' ? 'revoke' : 'done' },
        recordAuditEntry({ operator, verb: 'secrets.rotate', subject: `${name} (aborted)` }),
      ];
    });
    if (aborted === undefined) throw refusal;
    return {};
  },
  'rotations.seenBy': async ({ host }, caller) => {
    const { database, methods } = deps;
    requireHost(deps, host);
    await methods['hosts.revoke']({ host }, caller);
    const names = await secretsSeenBy(deps, host);
    const warnings = await warningsAbout(deps, names);
    const writes: StoreWrite[] = [];
    // The lost host's own sessions must not keep a leaked password valid.
    for (const name of names)
      writes.push(...(await resumeOrRequest(deps, name, caller.operator, { isExposed: true, force: true })));
    await commit(database, ...writes);
    return { names, recordedSince: (await positions.get(database, DELIVERIES))?.at || null, ...warnings };
  },
});

const workOf = (secret: SecretName): Work => ({ cause: 'rotation', subject: secret });

/** Runs the next phase of one rotation. Rotations take turns, because each needs its roles to be up to date. */
export async function advanceRotation(
  deps: WorkflowDeps,
  signal: AbortSignal,
  retryIfTransient: RetryIfTransient,
): Promise<void> {
  const { database, outbox } = deps;
  const open = (await listRotations(deps)).filter(({ phase, error }) => phase !== 'done' && error === undefined);
  const running = open.length === 0 ? [] : await openApplies(deps);
  const ready = await filterAsync(open, async ({ name, waitingFor }) => {
    const wait = (await heldWork.get(database, nameOfWork(workOf(name))))?.wait;
    return !running.some(({ run }) => run === waitingFor) && (wait === undefined || (await isWaitOver(database, wait)));
  });
  const next = ready.find(({ phase }) => phase !== 'prepare') ?? ready[0];
  if (next === undefined || next.phase === 'done') return;
  const { waitingFor, heldBy, ...rotation } = next;
  const { name } = rotation;
  if (rotation.phase === 'prepare') await commit(database, rotations.put(rotation), rotationRequests.drop(name));
  else if ((waitingFor ?? heldBy) !== undefined)
    await commit(database, rotations.put(rotation), heldWork.drop(nameOfWork(workOf(name))));
  try {
    await PHASES[next.phase](deps, rotation, signal);
  } catch (cause) {
    signal.throwIfAborted();
    if (cause instanceof SiteOccupied) {
      await rotations.update(database, name, (stored) => [{ ...stored, waitingFor: cause.run }]);
      return;
    }
    // Before the first step, the operator is still there to choose another time.
    if (cause instanceof WindowClosed && rotation.phase !== 'prepare') {
      const notice = (why: string) => outbox.writesFor({ event: 'rotation-waiting', secret: name, why });
      const writes = await holdWrites(database, { ...workOf(name), site: cause.wait.site }, cause, notice);
      await rotations.update(database, name, (stored) => [{ ...stored, heldBy: cause.message }, ...writes]);
      return;
    }
    retryIfTransient(cause);
    const error = errorText(cause);
    await rotations.update(database, name, (stored) => [
      { ...stored, error },
      ...outbox.writesFor({ event: 'rotation-failed', secret: name, why: error }),
    ]);
  }
}
