import { diagnostic, ProgramError } from '@rolecall/roles/program';
import { field, text } from '../api/decode.ts';
import type { SnapshotSession } from './api.ts';
import { rangeText, totalOf } from './counts.ts';
import type { Backup } from './description.ts';
import { type Cluster, listIndexes } from './inventory.ts';
import { abbreviate, keysWhere } from './lists.ts';
import { type Registration, withoutSecrets } from './registration.ts';
import { withReader } from './repositories.ts';
import { readSnapshot, sizesOf, takeSnapshot } from './snapshot.ts';
import { describeContents, describeSettings, survey } from './survey.ts';

/** Closed indexes are `skippable` if the operator could have left them out, but has not. */
export type ClosedIndexes = 'required' | 'skippable' | 'skipped';

interface Target {
  /** The name of the writable repository. */
  readonly name: string;
  readonly registration: Registration;
  /** The name under which the repository is registered again, to read the snapshot back. */
  readonly reader: string;
  readonly snapshot: string;
}

const savesClosed = ({ version }: Cluster): boolean => !/^(6|7\.[01])\./.test(version);

const indexKinds = (cluster: Cluster, closed: ClosedIndexes): readonly string[] => [
  'open',
  ...(/^(6|7\.[0-6])\./.test(cluster.version) ? [] : ['hidden']),
  ...(savesClosed(cluster) && closed !== 'skipped' ? ['closed'] : []),
];

function checkClosed(closed: ClosedIndexes, unsaved: readonly string[]): void {
  if (unsaved.length === 0 || closed === 'skipped') return;
  const advice = closed === 'required' ? 'Open or delete them' : 'Open them, or leave them out with --with closed=skip';
  throw new ProgramError(`the server cannot save these closed indexes: ${abbreviate(unsaved)}. ${advice}`);
}

/** Throws if a snapshot would be incomplete. */
export async function checkCluster(session: SnapshotSession, cluster: Cluster, closed: ClosedIndexes): Promise<void> {
  if ((await session.api.get('/_cluster/health', field('status', text))) === 'red')
    throw new ProgramError(
      'the cluster is red, so a snapshot would lack shards. Bring back the missing nodes, or delete the lost indexes',
    );
  if (!savesClosed(cluster))
    checkClosed(
      closed,
      keysWhere(await listIndexes(session), ({ isClosed }) => isClosed),
    );
}

/** Takes a snapshot, and describes it so that a restore can be verified. `sent` is the number of new bytes. */
export async function takeVerifiedSnapshot(
  session: SnapshotSession,
  cluster: Cluster,
  { name, registration, reader, snapshot }: Target,
  closed: ClosedIndexes,
): Promise<{ readonly backup: Backup; readonly sent: number | undefined }> {
  const before = await survey(session, cluster);
  await takeSnapshot(session, name, snapshot, indexKinds(cluster, closed));
  const after = await survey(session, cluster);
  const saved = await withReader(session, registration, () => readSnapshot(session, reader, snapshot), reader);
  const contents = describeContents(saved, before, after);
  checkClosed(closed, contents.omitted);
  const settings = await describeSettings(session);
  const { bytes, sent } = await sizesOf(session, name, snapshot);
  const repository = { name, ...withoutSecrets(registration) };
  return { backup: { cluster, snapshot, uuid: saved.uuid, repository, ...contents, ...settings, bytes }, sent };
}

export function printCounts(
  { print, warn }: SnapshotSession,
  { indexes, omitted, snapshot, repository }: Backup,
): void {
  const counted = [...indexes].flatMap(([name, { count }]) => (count === undefined ? [] : [{ name, ...count }]));
  for (const index of counted) print(`${index.name}: ${rangeText(index)} documents`);
  const uncounted = keysWhere(indexes, ({ count }) => count === undefined);
  if (uncounted.length > 0) warn(diagnostic('backup_not_counted', `saved, but not counted: ${abbreviate(uncounted)}`));
  if (omitted.length > 0) warn(diagnostic('backup_omits_data', `closed, and not saved: ${abbreviate(omitted)}`));
  print(
    `snapshot ${snapshot} in ${repository.name}: ${rangeText(totalOf(counted))} documents in ${counted.length} indexes`,
  );
}
