import { randomUUID } from 'node:crypto';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { Database } from '../core/database.ts';
import { PostgresEngine } from './engine.ts';
import { install, withSession } from './installation.ts';
import { Lease } from './lease.ts';
import { migrate } from './migrate.ts';

/** Opens or creates a store outside a cluster. It takes the lease at once and never renews it, so no controller may run. */
export async function openPostgres(url: string): Promise<Database> {
  await withSession(url, (execute) => install(execute, async () => {}));
  const lease = new Lease(url, randomUUID());
  const fence = await lease
    .read()
    .then((state) => lease.acquire(state))
    .finally(() => lease.close());
  if (fence === undefined) throw new ControllerError('data_in_use', 'the database is in use by a controller');
  return openAsLeader(new PostgresEngine(url, fence));
}

/** Runs pending migrations, and opens the store. Closes the engine on failure. */
export async function openAsLeader(engine: PostgresEngine): Promise<Database> {
  try {
    await migrate(engine);
  } catch (error) {
    await engine.close();
    throw error;
  }
  return Database.open(engine);
}
