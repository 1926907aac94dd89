import type { Fault, RunId } from '@rolecall/protocol';
import type { FaultCode } from '@rolecall/protocol/codes/errors';
import { appliesResources, partsOfAssignment } from '@rolecall/protocol/id-parts';
import type { RecordedStep } from '@rolecall/resources';
import { ResourceError } from '@rolecall/resources/error';
import { unitName } from '@rolecall/resources/unit-name';
import { AgentError, codeOf, messageOf } from '../../error.ts';
import { faultOf } from '../../fault.ts';
import type { DeclarationRef, LedgerEffect, OriginalParts } from '../../state/ledger/ledger.ts';
import { activeOf } from '../../state/snapshot.ts';
import type { ActiveWork } from '../../state/work.ts';
import { type BoundResource, idOf } from '../engine/bound.ts';
import { disturbs } from '../engine/restart-on-change.ts';
import type { PendingWrite } from '../engine/settle.ts';
import { sealOriginalParts } from '../leftovers/release-parts.ts';
import { withExtras } from '../snapshots/file-extras.ts';
import type { SnapshotRecord } from '../snapshots/record.ts';
import type { WorkDeps } from './deps.ts';
import { DISK_FULL } from './disk-full.ts';

/**
 * Persists the resources' current state and the intent to write them. Returns an error if that fails, in which case
 * they must not be written.
 */
export async function beforeWrite(
  intended: readonly PendingWrite[],
  work: ActiveWork,
  undo: RunId | null,
  parts: WorkDeps,
  isStopped: () => boolean,
): Promise<Fault | undefined> {
  const { journal } = parts;
  if (journal.isFull()) return DISK_FULL;
  await journal.room();
  const { assignment } = work.message;
  const { stage } = partsOfAssignment(assignment);
  const persistent = appliesResources(stage)
    ? intended.filter(({ bound }) => bound.provider.leavesNothing !== true)
    : [];
  const seen = await Promise.all(
    persistent.map(async (write) => ({
      prior: await capture(write, work, parts),
      stood: await captureParts(write, parts),
    })),
  ).catch((thrown) => faultOf(thrown));
  if (!Array.isArray(seen)) return seen;
  const records = await withExtras(seen.map(({ prior }) => prior));
  if (isStopped()) await NEVER;
  for (const write of intended) {
    const at = persistent.indexOf(write);
    const effect = at === -1 ? {} : { effect: effectOf(write, work, seen[at]?.stood) };
    const { bound, change } = write;
    journal.append({ is: 'writing', assignment, change, disturbs: disturbs(bound), startedAt: Date.now(), ...effect });
  }
  const [fault] = await Promise.all([saveSnapshots(records, work, undo, parts), journal.sync()]);
  if (isStopped()) await NEVER;
  return fault ?? (journal.isFull() ? DISK_FULL : undefined);
}

/**
 * Never resolves. Awaited while the agent shuts down, so that writes that haven't started are left to the next agent.
 */
const NEVER = new Promise<never>(() => {});

const placeOf = ({ bound }: Pick<PendingWrite, 'bound'>, { message }: ActiveWork): DeclarationRef =>
  bound.place ?? { catalog: message.catalog, index: bound.index };

async function capture(write: PendingWrite, work: ActiveWork, { journal }: WorkDeps): Promise<SnapshotRecord> {
  const { provider, host, params, resource, instead } = write.bound;
  // For a removal or a rollback, `found` comes from a wrapper and is not the kind's own state.
  const found = instead === undefined ? write.found : undefined;
  const fail = (cause: unknown): never => {
    const code = (codeOf(cause) as FaultCode | undefined) ?? 'internal';
    const message = `${idOf(write.bound)} was not changed: cannot snapshot its current state: ${messageOf(cause)}`;
    const hint = cause instanceof ResourceError ? cause.hint : undefined;
    throw new AgentError(code, message, { cause, ...(hint !== undefined && { hint }) });
  };
  const prior = await provider.capture?.(host, params, found)?.catch(fail);
  const state = found?.is === 'present' ? found.state : undefined;
  const unsaved = await provider.unsaved?.(host, { params, state, going: instead?.do === 'remove' }).catch(fail);
  const made = journal.state.ledger.made[idOf(write.bound)] === true;
  const record = { resource, place: placeOf(write, work), there: exists(write), made, prior: prior ?? null, unsaved };
  const before = activeOf(journal.state, work.message.assignment)?.effects?.activity;
  // An earlier step may have stopped the service. A rollback must still leave it running.
  const wasRunning =
    resource.kind === 'service' && before?.services.some(({ name }) => name === unitName(resource.key));
  return wasRunning ? { ...record, there: true, prior: { state: { ...prior?.state, running: true } } } : record;
}

/**
 * Captures the current values of the parts that are about to be written. Returns undefined for fully owned resources.
 */
async function captureParts({ bound, found }: PendingWrite, { binding }: WorkDeps): Promise<OriginalParts | undefined> {
  const { provider, params, instead } = bound;
  if (instead !== undefined || provider.shared?.inParts(params) !== true) return undefined;
  return sealOriginalParts(await provider.shared.standing({ params, found }), binding.sealingKey);
}

/** Adds the steps of a package transaction to the snapshot of its resource. Throws if they cannot be stored. */
export async function saveSteps(
  bound: BoundResource,
  steps: readonly RecordedStep[],
  work: ActiveWork,
  undo: RunId | null,
  parts: WorkDeps,
): Promise<void> {
  const { stage } = partsOfAssignment(work.message.assignment);
  if (!appliesResources(stage)) return;
  const record = { resource: bound.resource, place: placeOf({ bound }, work), there: true, made: false, prior: null };
  const fault = await saveSnapshots([{ ...record, steps }], work, undo, parts);
  if (fault !== undefined) throw new ResourceError(fault.code, fault.message, { hint: fault.hint, concerns: 'all' });
}

async function saveSnapshots(
  priors: readonly SnapshotRecord[],
  { message }: ActiveWork,
  undo: RunId | null,
  parts: WorkDeps,
): Promise<Fault | undefined> {
  const { run, instance } = partsOfAssignment(message.assignment);
  const open = parts.journal.state.active.map((work) => partsOfAssignment(work.message.assignment).run);
  try {
    await parts.priors.keep(run, instance, priors, new Set(undo === null ? open : [...open, undo]));
    return undefined;
  } catch (cause) {
    const full = codeOf(cause) === 'ENOSPC' || codeOf(cause) === 'EDQUOT';
    if (full) return DISK_FULL;
    return faultOf(new AgentError('prior_failed', `cannot snapshot the current state: ${messageOf(cause)}`, { cause }));
  }
}

function effectOf(write: PendingWrite, work: ActiveWork, stood: OriginalParts | undefined): LedgerEffect {
  const place = placeOf(write, work);
  const { instead } = write.bound;
  switch (instead?.do) {
    case 'remove':
    case 'keep':
      return { on: 'remove' };
    case 'restore':
      return { on: 'restore', there: instead.there, made: instead.made, place };
    case undefined:
      return {
        on: 'write',
        place,
        made: !exists(write) || wasAbsent(write, work),
        ...(stood && { stood }),
        ...(write.bound.letGo && { letGo: write.bound.letGo }),
      };
  }
}

/**
 * Returns true if the resource was absent when the assignment began. If it exists now, an earlier write of this
 * assignment created it.
 */
const wasAbsent = ({ bound }: PendingWrite, { beyond }: ActiveWork): boolean => beyond?.absent?.[idOf(bound)] === true;

/** Returns true if the resource currently exists, according to its provider. */
function exists({ bound, found }: PendingWrite): boolean {
  if (found.is === 'absent') return false;
  if (bound.instead !== undefined) return 'there' in found.state && found.state.there === true;
  return bound.provider.gone?.(found.state) !== true;
}
