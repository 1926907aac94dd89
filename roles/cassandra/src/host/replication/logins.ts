import { messageOf, ProgramError } from '@rolecall/roles/program';
import { NODE, NODETOOL } from '../../paths.ts';
import type { Context } from '../context.ts';
import { execute, select } from '../cql/queries.ts';
import { isLoginRejected } from '../cql/session.ts';
import { dueRepairs } from './markers.ts';

/** Copies system_auth to its new replicas at once, because every login needs it. It is small. */
export async function copyLogins({ settings, run, connect }: Context): Promise<void> {
  // A login needs a quorum of replicas, and the new ones are empty. A repair needs no login.
  if (settings.memberCount > 1) await run([NODETOOL, 'repair', '--full', 'system_auth'], { timeout: '30m' });
  using session = await connect().catch((error: unknown) => {
    if (!isLoginRejected(error)) throw error;
    // This member may not be a replica of the superuser's row.
    throw new ProgramError(
      `${messageOf(error)}. If the password is right, run nodetool repair --full system_auth on every member, and apply again.`,
    );
  });
  const tables = await select(session, ['table_name'], "system_schema.tables WHERE keyspace_name = 'system_auth'");
  // The repair covers only this member's ranges. Reading at ALL copies the rest.
  for (const { table_name } of tables) await execute(session, `SELECT * FROM system_auth.${table_name}`, 'ALL');
}

/** A run that was interrupted between altering system_auth and copying it may have locked the superuser out. */
export async function recoverLogins(context: Context): Promise<void> {
  if (!(await dueRepairs(context)).some((marker) => marker.startsWith('system_auth='))) return;
  try {
    using _session = await context.connect();
  } catch (error) {
    if (!isLoginRejected(error)) throw error;
    // The versions cannot be compared without a login, but members of different series have different schemas.
    if ((await context.run([NODE, 'whole'], { check: false })).exitCode !== 0) throw error;
    await copyLogins(context);
  }
}
