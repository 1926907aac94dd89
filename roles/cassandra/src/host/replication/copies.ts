import { diagnostic, ProgramError } from '@rolecall/roles/program';
import { MAJOR, NODE, NODETOOL } from '../../paths.ts';
import type { Context } from '../context.ts';
import { execute } from '../cql/queries.ts';
import { type Change, pendingChanges } from './changes.ts';
import { copyLogins, recoverLogins } from './logins.ts';
import { addMarker, CLEANUP_DUE, dueRepairs, markerOf, REPAIR_DUE } from './markers.ts';

const NEVER_REPAIRED = ['system_distributed', 'system_traces'];
const SYSTEM_KEYSPACES = ['system_auth', ...NEVER_REPAIRED];

async function refuseMixedVersions({ run }: Context): Promise<void> {
  const { exitCode, stderr } = await run([MAJOR, 'unmixed'], { check: false });
  if (exitCode !== 0) throw new ProgramError(stderr.trim() || `${MAJOR} exited with code ${exitCode}`);
}

async function unpreparedChanges(context: Context): Promise<readonly Change[]> {
  const changes = await pendingChanges(context);
  const due = await dueRepairs(context);
  return changes.filter(
    (change) =>
      change.kind !== 'create' && !NEVER_REPAIRED.includes(change.keyspace) && !due.includes(markerOf(change)),
  );
}

/** Repairs all ranges, not just the primary ones, because the other members may have repaired theirs much earlier. */
async function repair({ settings, streams }: Context, keyspace: string): Promise<void> {
  if (settings.memberCount <= 1) return;
  const failure = `the repair of ${keyspace} on ${settings.name} failed, so its replication was not changed. Check that all members are up.`;
  for await (const progress of streams.outputOf([NODETOOL, 'repair', '--full', keyspace], failure))
    await streams.stdout(progress.toString());
}

/** Runs on every member first. Repairs keyspaces that are about to lose replicas, and schedules the later repairs. */
async function prepare(context: Context): Promise<boolean> {
  await recoverLogins(context);
  await refuseMixedVersions(context);
  for (const change of await unpreparedChanges(context)) {
    if (change.kind === 'reassign') {
      await repair(context, change.keyspace);
      await addMarker(context, CLEANUP_DUE, change);
    }
    // This marker comes last, because it also shows that the member is ready.
    await addMarker(context, REPAIR_DUE, change);
  }
  return true;
}

async function applyChange(
  { settings, connect, retry, run }: Context,
  { kind, keyspace, factor }: Change,
): Promise<void> {
  using session = await connect();
  const replication = `{'class': 'NetworkTopologyStrategy', '${settings.datacenter}': '${factor}'}`;
  await execute(
    session,
    `${kind === 'create' ? 'CREATE' : 'ALTER'} KEYSPACE ${keyspace} WITH replication = ${replication}`,
  );
  await retry(() => run([NODE, 'whole']), { timeout: '2m', when: () => true }).catch((cause: unknown) => {
    throw new ProgramError(`the members did not reach schema agreement after ${keyspace} was changed.`, { cause });
  });
}

async function replicate(context: Context): Promise<boolean> {
  await recoverLogins(context);
  await refuseMixedVersions(context);
  for (const change of await pendingChanges(context)) {
    if (change.kind !== 'create' && !SYSTEM_KEYSPACES.includes(change.keyspace))
      context.warn(
        diagnostic(
          'replicas_need_repair',
          `reads from any new replica of ${change.keyspace} may miss rows until every member has repaired it`,
        ),
      );
    await applyChange(context, change);
    if (change.keyspace === 'system_auth') await copyLogins(context);
  }
  return true;
}

const keepsReplicas = ({ kind, keyspace }: Change): boolean =>
  kind !== 'reassign' || SYSTEM_KEYSPACES.includes(keyspace);

const TASKS = new Map<string, (context: Context) => Promise<boolean>>([
  ['ready-to-replicate', async (context) => (await unpreparedChanges(context)).length === 0],
  ['get-ready-to-replicate', prepare],
  ['keeps-replicas', async (context) => (await pendingChanges(context)).every(keepsReplicas)],
  ['replicated', async (context) => (await pendingChanges(context)).length === 0],
  ['replicate', replicate],
]);

/** `cassandra-copies`: checks and changes the replication factors of keyspaces. */
export async function copies(context: Context): Promise<boolean> {
  const [name = '', ...args] = context.args;
  const task = TASKS.get(name);
  if (task === undefined)
    throw new ProgramError(`usage: cassandra-copies ${[...TASKS.keys()].join('|')} KEYSPACE=COPIES…`);
  return task({ ...context, args });
}
