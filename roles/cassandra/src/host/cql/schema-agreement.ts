import { ConnectionError, ProgramError } from '@rolecall/roles/program';
import type { Context } from '../context.ts';
import { execute, select } from './queries.ts';
import type { Session } from './session.ts';

const TIMEOUT = '1m';

class Disagreement extends ProgramError {}

/** CQL does not tell which members are up. Like the drivers, this counts one that takes no clients as down. */
async function isUp({ connect }: Context, host: string): Promise<boolean> {
  try {
    using _ = await connect({ host });
    return true;
  } catch (error) {
    return !(error instanceof ConnectionError);
  }
}

async function membersBehind(context: Context, session: Session): Promise<readonly string[]> {
  const [local] = await select(session, ['schema_version'], 'system.local');
  const peers = await execute(session, 'SELECT peer, schema_version FROM system.peers');
  // A member that is still joining has no version.
  const behind = peers.flatMap(([peer, version]) => (peer && version && version !== local?.schema_version ? peer : []));
  const areUp = await Promise.all(behind.map((peer) => isUp(context, peer)));
  return behind.filter((_, index) => areUp[index]);
}

/** A member that is still creating a table acknowledges writes to it, and discards them. */
export async function waitForSchemaAgreement(context: Context, session: Session): Promise<void> {
  async function check(): Promise<void> {
    const behind = await membersBehind(context, session);
    if (behind.length > 0)
      throw new Disagreement(
        `cassandra-cql: the schema was changed, but has not reached ${behind.join(', ')} after ${TIMEOUT}. ` +
          'Writes that need the change can be lost until `nodetool describecluster` shows one schema version.',
      );
  }
  await context.retry(check, { timeout: TIMEOUT, when: (error) => error instanceof Disagreement });
}
