import { diagnostic, ProgramError } from '@rolecall/roles/program';
import { escapeName } from '../api/client.ts';
import { integer, listOf, optional, shape } from '../api/decode.ts';
import { withCleanup } from '../session.ts';
import type { SnapshotSession } from './api.ts';
import { type OpenedBackup, openBackupFile } from './backup-file.ts';
import type { Backup } from './description.ts';
import { globalStateObstacle, restoreGlobalState } from './global-state.ts';
import { type Cluster, identifyCluster, setPersistent } from './inventory.ts';
import { abbreviate, keysWhere, sum } from './lists.ts';
import type { Options } from './options.ts';
import { reinstatePassword } from './password.ts';
import { waitForPrimaries } from './primaries.ts';
import { READER, withReader } from './repositories.ts';
import { type RestoreKind, restoreIndexes } from './restore-indexes.ts';
import { listBackups, readSnapshot } from './snapshot.ts';
import { asTemporaryUser } from './temporary-user.ts';
import { verifyDefinitions, verifyIndexes } from './verify.ts';

/** Indexes that make the server send alerts or run scheduled jobs, which a drill must not do. */
const ACTIVE_INDEX = /^\.(watches|triggered_watches|opendistro-(alerting|ism)-config)/;
const SHARD_LIMIT = 'cluster.max_shards_per_node';

const Disks = listOf(shape({ 'disk.avail': optional(integer), 'disk.indices': optional(integer) }));
const inMiB = (bytes: number): string => `${Math.round(bytes / 2 ** 20)} MiB`;

function checkCluster({ settings }: SnapshotSession, cluster: Cluster, { cluster: saved }: Backup): void {
  if (saved.product !== cluster.product)
    throw new ProgramError(`the backup is from ${saved.product}, but the site runs ${cluster.product}`);
  if (saved.uuid === cluster.uuid)
    throw new ProgramError(`${settings.name} belongs to the cluster that was backed up, and a restore needs a new one`);
}

/** Counts the space used by an earlier attempt as available. */
async function checkSpace({ api, warn }: SnapshotSession, { bytes }: Backup): Promise<void> {
  if (bytes === undefined)
    return warn(diagnostic('check_skipped', 'the backup does not record its size, so the free space was not checked'));
  const disks = await api.get('/_cat/allocation?format=json&bytes=b&h=disk.avail,disk.indices', Disks);
  const sizes = disks.flatMap(({ 'disk.avail': free, 'disk.indices': used = 0 }) =>
    free === undefined ? [] : free + used,
  );
  if (sizes.length === 0)
    return warn(diagnostic('check_skipped', 'the nodes do not report their free space, so it was not checked'));
  if (sum(sizes) >= bytes) return;
  throw new ProgramError(
    `the backup needs ${inMiB(bytes)} without replicas, but the data nodes have ${inMiB(sum(sizes))}. Add space, and repeat this command`,
  );
}

async function checkSnapshot(session: SnapshotSession, { backup, repository }: OpenedBackup): Promise<void> {
  const where = repository.settings.location ?? repository.settings.bucket ?? backup.repository.name;
  if (!(await listBackups(session, READER)).some(({ name }) => name === backup.snapshot)) {
    throw new ProgramError(
      `${where} has no snapshot ${backup.snapshot}. It was deleted, or ${session.settings.name} does not see the storage that the backup was written to`,
    );
  }
  if ((await readSnapshot(session, READER, backup.snapshot)).uuid !== backup.uuid)
    throw new ProgramError(`the snapshot ${backup.snapshot} in ${where} was replaced after the backup`);
}

/** Returns a summary. */
async function restoreData(
  session: SnapshotSession,
  cluster: Cluster,
  backup: Backup,
  kind: RestoreKind,
): Promise<string> {
  const names = [...backup.indexes.keys()];
  const shardLimit = kind === 'drill' ? '1000000' : backup.settings.get(SHARD_LIMIT);
  if (shardLimit !== undefined) await setPersistent(session, { [SHARD_LIMIT]: shardLimit });
  const summary = await withCleanup(
    async () => {
      await restoreIndexes(session, backup, kind);
      await waitForPrimaries(session, names);
      return verifyIndexes(session, cluster, backup);
    },
    // Also after a failure, because the role's other tasks need the site's password.
    async () => {
      if (names.some((name) => name.startsWith('.security'))) await reinstatePassword(session);
    },
  );
  // The server opens every index that it restores.
  for (const name of keysWhere(backup.indexes, ({ closed }) => closed))
    await session.api.change('POST', `/${escapeName(name)}/_close`);
  return summary;
}

/** Returns a summary. */
async function restoreSnapshot(
  session: SnapshotSession,
  cluster: Cluster,
  backup: Backup,
  kind: RestoreKind,
): Promise<string> {
  const obstacle = await globalStateObstacle(session, backup, kind);
  if (obstacle !== undefined && kind === 'restore')
    throw new ProgramError(`cannot restore the backup on these hosts, because ${obstacle}`);
  const skipped = kind === 'drill' ? keysWhere(backup.indexes, (_, name) => ACTIVE_INDEX.test(name)) : [];
  const indexes = new Map([...backup.indexes].filter(([name]) => !skipped.includes(name)));
  const summary = await restoreData(session, cluster, { ...backup, indexes }, kind);
  // Comes after the indexes have been counted, because lifecycle policies may start to delete them.
  if (obstacle === undefined) {
    await restoreGlobalState(session, cluster, backup);
    await verifyDefinitions(session, backup);
  }
  return [
    summary,
    obstacle === undefined
      ? `${backup.definitions.length} templates, pipelines and scripts`
      : `templates and settings not tested, because ${obstacle}`,
    ...(skipped.length > 0 ? [`not tested: ${abbreviate(skipped)}`] : []),
    ...(backup.omitted.length > 0 ? [`closed, and not in the backup: ${abbreviate(backup.omitted)}`] : []),
  ].join('; ');
}

/** Restores a backup into a new cluster, and verifies it. The repository is only ever registered read-only. */
export async function restore(session: SnapshotSession, options: Options, kind: RestoreKind): Promise<void> {
  const opened = await openBackupFile(session, options);
  const { backup, repository, discard } = opened;
  // Even the checks need this user, because an interrupted attempt may have left the backup's password in effect.
  const summary = await asTemporaryUser(session, async (admin) => {
    const cluster = await identifyCluster(admin);
    checkCluster(admin, cluster, backup);
    await checkSpace(admin, backup);
    return withReader(admin, repository, async () => {
      await checkSnapshot(admin, opened);
      return restoreSnapshot(admin, cluster, backup, kind);
    });
  });
  await discard?.();
  session.print(summary);
}
