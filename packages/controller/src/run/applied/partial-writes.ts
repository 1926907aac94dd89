import type { Report, RunId } from '@rolecall/protocol';
import { nodeOf, partsOfAssignment, resourceId } from '@rolecall/protocol/id-parts';
import { findAsync } from '../../async-arrays.ts';
import { appliedState } from '../../store/applied/applied-state.ts';
import type { StoreWrite } from '../../store/core/commit.ts';
import { decideFor, decideWrites } from '../../store/core/commit.ts';
import type { PartialWrite } from '../../store/instances/partial-writes.ts';
import {
  beginWrites,
  endWrites,
  recordWrite,
  revertWrites,
  writtenBefore,
} from '../../store/instances/partial-writes.ts';
import type { InstanceState } from '../state/instance-state.ts';
import type { RunState } from '../state/state.ts';

const WRITTEN: ReadonlySet<string> = new Set(['changed', 'removed']);
const UNTOUCHED: ReadonlySet<string> = new Set(['ok', 'skipped', 'cancelled', 'unreachable']);

type Writer = Omit<PartialWrite, 'resource' | 'done'>;

/** Returns a write under the instance's name. A renamed instance keeps its old name until the run succeeds. */
function writeAs(
  { created }: RunState,
  node: InstanceState | undefined,
  write: (writer: Writer) => StoreWrite,
): readonly StoreWrite[] {
  if (created === null || created.intent.is === 'patch' || node === undefined || node.job !== null) return [];
  const writer = { site: created.site, run: created.run, instance: node.instance, catalog: node.becomes };
  if (node.applied !== null || node.formerly.length === 0) return [write(writer)];
  const underFormerName = decideWrites(async (reader) => {
    const former = await findAsync(node.formerly, (name) => appliedState(reader, writer.site, name));
    return [write({ ...writer, instance: former ?? node.instance })];
  });
  return [underFormerName];
}

/** Records that an instance's catalog is handed to its host. */
export const writesBegun = (run: RunState, node: InstanceState): readonly StoreWrite[] =>
  writeAs(run, node, beginWrites);

/** Records the write in a report, so that drift checks know the state of the host if the run fails. */
export function writesReported(run: RunState, report: Report): readonly StoreWrite[] {
  if (report.report !== 'resource' && report.report !== 'finished') return [];
  const { instance, stage } = partsOfAssignment(report.assignment);
  const node = run.instances.get(nodeOf(instance));
  // The run has given up on this host, so later reports may be lost. Its writes stay unconfirmed.
  if (stage !== 'converge' || node?.phase === 'ended') return [];
  if (report.report === 'finished') {
    const { undone = [] } = report;
    const restored = undone.length === 0 ? [] : writeAs(run, node, (writer) => revertWrites(writer, undone));
    return [...restored, ...writeAs(run, node, endWrites)];
  }
  const { change, outcome } = report;
  if (UNTOUCHED.has(outcome) || change.action === 'keep') return [];
  const resource = resourceId(change.kind, change.key);
  const done = WRITTEN.has(outcome) ? 1 : 0;
  const intent = run.created?.intent;
  return writeAs(run, node, (writer) => {
    const write = { ...writer, resource, done } as const;
    return intent?.is === 'undo' ? recordRestore(write, intent.run) : recordWrite(write);
  });
}

/** Records that a resource is back in its state from before the run `undone`. */
const recordRestore = (write: PartialWrite, undone: RunId): StoreWrite =>
  decideFor(`instance ${write.instance}`, async (reader) => {
    const { resource, done } = write;
    const restored = await writtenBefore(reader, { ...write, run: undone }, resource);
    return [recordWrite({ ...write, ...restored, resource, done })];
  });
