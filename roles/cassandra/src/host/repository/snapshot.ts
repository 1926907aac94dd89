import { backupVariable } from '@rolecall/roles/backup-repository';
import { diagnostic, ProgramError } from '@rolecall/roles/program';
import { compressAddress } from '../../addresses.ts';
import { COUNTS, DATA, DESCRIBE, NODETOOL, RUN } from '../../paths.ts';
import type { Context } from '../context.ts';
import { execute, select } from '../cql/queries.ts';
import { WHOLE_DATA_MS } from '../streams.ts';
import { verifyChecksums } from './checksums.ts';
import { agreementOf, type ClusterState, readClusterState } from './cluster-state.ts';
import { formatManifest } from './manifest.ts';
import { filesOf, findSnapshots, isBackedUp, type SnapshotFile, TAG } from './snapshot-files.ts';

const LONG = { timeout: WHOLE_DATA_MS };

const snapshotsOn = ({ settings }: Context) => settings.dataDirectories.flatMap(findSnapshots);

export async function clearSnapshot(context: Context): Promise<void> {
  if (snapshotsOn(context).length > 0) await context.run([NODETOOL, 'clearsnapshot', '-t', TAG], LONG);
}

function requirePeers({ args, settings }: Context, { peers }: ClusterState): void {
  const list = (addresses: readonly string[]): string => addresses.map(compressAddress).sort().join(', ') || 'none';
  const [found, expected] = [list(peers.map(({ address }) => address)), list(args)];
  if (found === expected) return;
  throw new ProgramError(
    `the peers of ${settings.name} in the ring (${found}) differ from those in the site (${expected}), so a backup could be incomplete. Finish adding or removing members, and apply the site.`,
  );
}

/** Saves the schema, and returns the names of its tables. */
async function saveSchema(context: Context, path: string): Promise<readonly string[]> {
  using session = await context.connect();
  const schema = context.settings.lacks.includes('describe')
    ? (await context.run([DESCRIBE, TAG], LONG)).stdout
    : (await execute(session, 'DESCRIBE SCHEMA WITH INTERNALS')).map((row) => `${row.join('\t')}\0`).join('');
  await context.files.write(path, schema);
  const triggers = await execute(session, 'SELECT trigger_name FROM system_schema.triggers');
  if (triggers.length > 0)
    context.warn(diagnostic('backup_omits_settings', `the backup omits these triggers: ${triggers.join(' ')}`));
  const tables = await select(session, ['keyspace_name', 'table_name'], 'system_schema.tables');
  return tables.filter((row) => isBackedUp(row.keyspace_name)).map((row) => `${row.keyspace_name}.${row.table_name}`);
}

/** Even an empty table has files in a snapshot, so one without any is missing. */
function listFiles(context: Context, tables: readonly string[]): readonly SnapshotFile[] {
  const files = snapshotsOn(context)
    .filter(({ keyspace }) => isBackedUp(keyspace))
    .flatMap(filesOf);
  const found = new Set(files.map(({ snapshot }) => `${snapshot.keyspace}.${snapshot.table}`));
  const missing = tables.find((table) => !found.has(table));
  if (missing === undefined) return files;
  throw new ProgramError(`the snapshot ${TAG} lacks the table ${missing}. Check that no other job clears snapshots.`);
}

/**
 * Takes a snapshot, saves its schema and manifest, and prints its files. Listing each file makes restic fail if one
 * disappears. The arguments are the addresses of the site's other members.
 */
export async function takeSnapshot(context: Context): Promise<void> {
  const { name, datacenter } = context.settings;
  const directory = backupVariable('BACKUP_DIRECTORY');
  if (context.streams.exists(`${DATA}/restore-unfinished`))
    throw new ProgramError(`a restore is unfinished on ${name}. Rerun controller restore to finish it.`);
  // A missed backup starts at boot, before Cassandra accepts clients.
  const hasStarted = async () =>
    (await context.run(['systemctl', 'is-active', 'cassandra'], { check: false })).stdout.trim() !== 'activating';
  await context.until('Cassandra has started', hasStarted, { timeout: '1h', interval: '5s' });
  const state = await readClusterState(context);
  requirePeers(context, state);
  await clearSnapshot(context);
  await context.run([NODETOOL, 'snapshot', '-t', TAG], LONG);
  const tables = await saveSchema(context, `${directory}/schema`);
  if (agreementOf(await readClusterState(context)) !== agreementOf(state))
    throw new ProgramError(`the ring or the schema changed during the snapshot on ${name}. Start another backup.`);
  const files = listFiles(context, tables);
  const [{ stdout: counts }] = await Promise.all([
    context.run([COUNTS, 'partitions'], LONG),
    verifyChecksums(context, files, { id: backupVariable('BACKUP_ID'), previous: process.env.BACKUP_PREVIOUS ?? '' }),
  ]);
  const config = await context.files.read(`${RUN}/cassandra.yaml`);
  if (config === undefined) throw new ProgramError(`Cassandra stopped during the snapshot on ${name}`);
  const storageMode = /^storage_compatibility_mode: "?(\w+)/m.exec(config)?.[1];
  const manifest = formatManifest({ state, files, counts, datacenter, storageMode });
  // The second copy lets an operator restore with restic alone.
  for (const path of [backupVariable('BACKUP_MANIFEST'), `${directory}/manifest`])
    await context.files.write(path, manifest);
  await context.streams.stdout(files.map(({ path }) => `${path}\n`).join(''));
}
