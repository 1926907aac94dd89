import { ProgramError } from '@rolecall/roles/program';
import { field, text } from '../api/decode.ts';
import { failureOf } from '../api/errors.ts';
import type { SnapshotSession } from './api.ts';
import { writeBackupFile } from './backup-file.ts';
import { rangeText, totalOf } from './counts.ts';
import { type Backup, formatBackup } from './description.ts';
import { type Cluster, identifyCluster, listIndexes } from './inventory.ts';
import { abbreviate, keysWhere } from './lists.ts';
import { manifestOf } from './manifest.ts';
import { backupFile, type Options } from './options.ts';
import { withoutSecrets } from './registration.ts';
import { chooseRepository, READER, repositoryPath, unusable, withReader } from './repositories.ts';
import { markUnstored } from './retention.ts';
import {
  deleteSnapshots,
  listBackups,
  listOwnBackups,
  ownerOf,
  readSnapshot,
  sizeOf,
  snapshotName,
  takeSnapshot,
} from './snapshot.ts';
import { describeContents, describeSettings, survey } from './survey.ts';

const START_GUARD = '/usr/local/sbin/rolecall-guard-elasticsearch';

const savesClosed = ({ version }: Cluster): boolean => !/^(6|7\.[01])\./.test(version);

const indexKinds = (cluster: Cluster, { skipClosed }: Options): readonly string[] => [
  'open',
  ...(/^(6|7\.[0-6])\./.test(cluster.version) ? [] : ['hidden']),
  ...(savesClosed(cluster) && !skipClosed ? ['closed'] : []),
];

function checkClosed({ skipClosed }: Options, unsaved: readonly string[]): void {
  if (unsaved.length === 0 || skipClosed) return;
  throw new ProgramError(
    `the server cannot save these closed indexes: ${abbreviate(unsaved)}. Open them, or leave them out with --with closed=skip`,
  );
}

function checkOwner(
  { takeOver }: Options,
  cluster: Cluster,
  repository: string,
  backups: readonly { name: string; owner: string }[],
): void {
  const newest = backups.at(-1);
  if (newest === undefined || newest.owner === ownerOf(cluster) || takeOver) return;
  throw new ProgramError(
    `another cluster wrote the newest backup in ${repository} (${newest.name}), and two writers can corrupt a repository. Use another repository. If the other cluster is gone or no longer has this one registered as writable, add --with take-over=yes`,
  );
}

async function checkStartGuard({ run, settings }: SnapshotSession): Promise<void> {
  const { exitCode, stdout, stderr } = await run([START_GUARD, 'intact'], { check: false });
  if (exitCode === 0) return;
  throw new ProgramError(
    `${stdout}${stderr}no backup was taken, because the start guard on ${settings.name} does not accept the data`,
  );
}

/** Checks everything that can be checked without a change. Returns the cluster, and the repository for its backup. */
export async function checkReady(session: SnapshotSession, options: Options) {
  const cluster = await identifyCluster(session);
  const repository = await chooseRepository(session, options);
  if ((await session.api.get('/_cluster/health', field('status', text))) === 'red')
    throw new ProgramError(
      'the cluster is red, so a snapshot would lack shards. Bring back the missing nodes, or delete the lost indexes',
    );
  if (!savesClosed(cluster))
    checkClosed(
      options,
      keysWhere(await listIndexes(session), ({ isClosed }) => isClosed),
    );
  if (repository.local === undefined)
    checkOwner(options, cluster, repository.name, await listBackups(session, repository.name));
  return { cluster, repository };
}

function printCounts({ print }: SnapshotSession, { indexes, omitted, snapshot, repository }: Backup): void {
  const counted = [...indexes].flatMap(([name, { count }]) => (count === undefined ? [] : [{ name, ...count }]));
  for (const index of counted) print(`${index.name}: ${rangeText(index)} documents`);
  const uncounted = keysWhere(indexes, ({ count }) => count === undefined);
  if (uncounted.length > 0) print(`warning: saved, but not counted: ${abbreviate(uncounted)}`);
  if (omitted.length > 0) print(`warning: closed, and not saved: ${abbreviate(omitted)}`);
  print(
    `snapshot ${snapshot} in ${repository.name}: ${rangeText(totalOf(counted))} documents in ${counted.length} indexes`,
  );
}

/** Takes a snapshot, and describes it so that a restore can be verified. */
export async function backUp(session: SnapshotSession, options: Options): Promise<void> {
  const file = backupFile(options);
  await checkStartGuard(session);
  const { cluster, repository } = await checkReady(session, options);
  const { name, registration, local } = repository;
  const isShared = local === undefined;
  const failure = await failureOf(session.api.change('POST', `${repositoryPath(name)}/_verify`));
  if (failure !== undefined) throw unusable(name, registration, failure);
  if (isShared)
    checkOwner(options, cluster, name, await withReader(session, registration, () => listBackups(session, READER)));

  const before = await survey(session, cluster);
  const snapshot = snapshotName(cluster, session.clock.date());
  if (isShared && options.keep !== undefined) await markUnstored(session, snapshot);
  await takeSnapshot(session, name, snapshot, indexKinds(cluster, options));
  const after = await survey(session, cluster);
  const saved = await withReader(session, registration, () => readSnapshot(session, READER, snapshot));
  const contents = describeContents(saved, before, after);
  checkClosed(options, contents.omitted);
  const backup: Backup = {
    cluster,
    snapshot,
    uuid: saved.uuid,
    repository: { name, ...withoutSecrets(registration) },
    ...contents,
    ...(await describeSettings(session)),
    bytes: await sizeOf(session, name, snapshot),
  };
  const manifest = await manifestOf(session, backup, isShared ? 'repository' : 'controller');

  if (!isShared) {
    // The controller has its own copies of earlier snapshots.
    const earlier = (await listOwnBackups(session, name, cluster))
      .map((own) => own.name)
      .filter((own) => own !== snapshot);
    await deleteSnapshots(session, name, earlier);
  }
  await writeBackupFile(session, file, formatBackup(backup, manifest), local);
  await session.files.write(`${file}.manifest`, manifest);
  printCounts(session, backup);
}
