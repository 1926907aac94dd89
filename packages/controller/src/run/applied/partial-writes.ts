import type { Report } from '@rolecall/protocol';
import { nodeOf, partsOfAssignment, resourceId } from '@rolecall/protocol/id-parts';
import { appliedState } from '../../store/applied-state.ts';
import type { StoreWrite } from '../../store/commit.ts';
import type { Database } from '../../store/database.ts';
import { beginWrites, endWrites, recordWrite, writtenBefore } from '../../store/partial-writes.ts';
import type { InstanceState } from '../state/instance-state.ts';
import type { RunState } from '../state/state.ts';

const WRITTEN: ReadonlySet<string> = new Set(['changed', 'removed']);
const UNTOUCHED: ReadonlySet<string> = new Set(['ok', 'skipped', 'cancelled', 'unreachable']);

/** Returns the owner to record writes under. A renamed instance keeps its old name until the run succeeds. */
function writerOf(database: Database, { created }: RunState, node: InstanceState | undefined) {
  if (created === null || created.intent.is === 'patch' || node === undefined || node.job !== null) return undefined;
  const { site, run } = created;
  const former = node.applied === null ? node.formerly.find((name) => appliedState(database, site, name)) : undefined;
  return { site, run, instance: former ?? node.instance, catalog: node.becomes };
}

/** Records that an instance's catalog is handed to its host. */
export function writesBegun(database: Database, run: RunState, node: InstanceState): readonly StoreWrite[] {
  const writer = writerOf(database, run, node);
  return writer === undefined ? [] : [beginWrites(writer)];
}

/** Records the write in a report, so that drift checks know the state of the host if the run fails. */
export function writesReported(database: Database, run: RunState, report: Report): readonly StoreWrite[] {
  if (report.report !== 'resource' && report.report !== 'finished') return [];
  const { instance, stage } = partsOfAssignment(report.assignment);
  const node = run.instances.get(nodeOf(instance));
  // The run has given up on this host, so later reports may be lost. Its writes stay unconfirmed.
  const writer = stage === 'converge' && node?.phase !== 'ended' ? writerOf(database, run, node) : undefined;
  if (writer === undefined) return [];
  if (report.report === 'finished') return [endWrites(writer)];
  const { change, outcome } = report;
  if (UNTOUCHED.has(outcome) || change.action === 'keep') return [];
  const resource = resourceId(change.kind, change.key);
  const intent = run.created?.intent;
  const restored =
    intent?.is === 'undo' ? writtenBefore(database, { ...writer, run: intent.run }, resource) : undefined;
  return [recordWrite({ ...writer, ...restored, resource, done: WRITTEN.has(outcome) ? 1 : 0 })];
}
