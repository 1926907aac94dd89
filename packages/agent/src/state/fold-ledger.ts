import type { AssignmentId, ReportOf } from '@rolecall/protocol';
import { partsOfAssignment, resourceId } from '@rolecall/protocol/id-parts';
import { isOkOrChanged } from '@rolecall/protocol/ok-or-changed';
import { adopt, forget, recordWriteDone, recordWriteStart, settle, transferResource } from './ledger/ledger.ts';
import type { JournalRecord } from './record.ts';
import { activeOf, type StateSnapshot } from './snapshot.ts';
import type { ActiveWork, Writing } from './work.ts';

const instanceOf = (assignment: string): string => partsOfAssignment(assignment as AssignmentId).instance;

const idOf = ({ change }: Writing): string => resourceId(change.kind, change.key);

const writingAt = (work: ActiveWork | undefined, index: number): Writing | undefined =>
  work?.writing.find(({ change }) => change.index === index);

/** Records in the ledger that a write is about to begin. */
export function foldBegun({ ledger }: StateSnapshot, record: Writing): void {
  if (record.effect !== undefined) recordWriteStart(ledger, instanceOf(record.assignment), idOf(record), record.effect);
}

/** Records in the ledger that a write or removal has completed. */
export function foldDone({ ledger }: StateSnapshot, work: ActiveWork, body: ReportOf<'resource'>): void {
  const writing = writingAt(work, body.change.index);
  // If a rollback keeps a new resource, the ledger forgets it as if it had been removed.
  const isDone = body.outcome === 'changed' || body.outcome === 'removed' || body.change.action === 'keep';
  if (writing?.effect === undefined || !isDone) return;
  recordWriteDone(ledger, instanceOf(body.assignment), idOf(writing), writing.effect);
}

/**
 * Applies the records for an assignment's preparation, resources created as a side effect of staging, and writes that
 * never happened.
 */
export function foldLedger(
  state: StateSnapshot,
  record: Extract<JournalRecord, { is: 'untouched' | 'prepared' | 'brought' }>,
): void {
  const work = activeOf(state, record.assignment);
  if (work === undefined) return;
  const instance = instanceOf(record.assignment);
  if (record.is === 'prepared') {
    work.beyond = record.work;
    adopt(state.ledger, record.formerly, instance);
    return;
  }
  if (record.is === 'brought') {
    const { catalog, resources } = record;
    for (const { id, index } of resources)
      recordWriteStart(state.ledger, instance, id, { on: 'write', place: { catalog, index }, made: true, stood: {} });
    return;
  }
  const writing = writingAt(work, record.index);
  if (writing?.effect?.on === 'write' && writing.effect.made) forget(state.ledger, instance, idOf(writing));
}

/** Once a catalog has been applied in full, records it as the instance's declared state. */
export function foldFinished({ ledger, active }: StateSnapshot, { assignment, outcome }: ReportOf<'finished'>): void {
  const work = active.find(({ message }) => message.assignment === assignment);
  const { stage, instance } = partsOfAssignment(assignment);
  if (work === undefined || stage !== 'converge' || !isOkOrChanged(outcome)) return;
  const { leftovers = [], leaves = 'declared', absent = {}, passed = [] } = work.beyond ?? {};
  if (leaves === 'as told') return;
  Object.assign(ledger.made, absent);
  settle(ledger, instance, work.message.catalog, {
    dropped: leftovers.filter(({ shared }) => shared === undefined).map(({ id }) => id),
    gone: leaves === 'nothing',
  });
  for (const { to, id, catalog, index } of passed) transferResource(ledger, to, id, { catalog, index });
}
