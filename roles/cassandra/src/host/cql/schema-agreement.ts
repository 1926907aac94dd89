import { ConnectionError, messageOf, ProgramError } from '@rolecall/roles/program';
import type { Context } from '../context.ts';
import { execute, select } from './queries.ts';
import type { Session } from './session.ts';

/** A member that missed a change fetches it after a minute. */
const TIMEOUT = '2m';

/** CQL does not tell which members are up. A member that takes the connection but is slow to reply counts as up. */
const isUp = ({ ping }: Context, host: string): Promise<boolean> =>
  ping(host).then(
    () => true,
    (error: unknown) => !(error instanceof ConnectionError) || error.wasSent,
  );

async function checkAgreement(context: Context, session: Session): Promise<void> {
  const [local] = await select(session, ['schema_version'], 'system.local');
  const peers = await execute(session, 'SELECT peer, schema_version FROM system.peers');
  // A member that is still joining has no version.
  const behind = peers.flatMap(([peer, version]) => (peer && version && version !== local?.schema_version ? peer : []));
  const areUp = await Promise.all(behind.map((peer) => isUp(context, peer)));
  const missing = behind.filter((_, index) => areUp[index]);
  if (missing.length > 0) throw new ProgramError(`it has not reached ${missing.join(', ')} after ${TIMEOUT}`);
}

/** A member that is still creating a table acknowledges writes to it, and discards them. */
export async function waitForSchemaAgreement(context: Context, session: Session): Promise<void> {
  const when = (error: unknown): boolean => !(error instanceof ConnectionError);
  await context
    .retry(() => checkAgreement(context, session), { timeout: TIMEOUT, when })
    .catch((cause: unknown) => {
      throw new ProgramError(
        `cassandra-cql: the schema was changed, but the members may not agree on it: ${messageOf(cause)}. ` +
          'The statements after the change did not run. Run them once `nodetool describecluster` lists all members ' +
          'under one schema version.',
        { cause },
      );
    });
}
