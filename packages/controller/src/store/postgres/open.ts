import { Database } from '../database.ts';
import { type Fence, PostgresEngine } from './engine.ts';
import { migrate } from './migrate.ts';
import { Session } from './session.ts';

const TIMEOUT_MS = 60_000;

const TAKE_FENCE = `
  CREATE TABLE IF NOT EXISTS migration (id text COLLATE "C" PRIMARY KEY, at bigint NOT NULL);
  CREATE TABLE IF NOT EXISTS write_fence (
    one bigint PRIMARY KEY CHECK (one = 1), epoch bigint NOT NULL, commits bigint NOT NULL);
  INSERT INTO write_fence VALUES (1, 1, 0) ON CONFLICT (one) DO UPDATE SET epoch = write_fence.epoch + 1
    RETURNING epoch, commits`;

/** Opens or creates a store, and runs pending migrations. A process that opened it earlier can no longer write. */
export async function openPostgres(url: string): Promise<Database> {
  const session = new Session(url, TIMEOUT_MS);
  const { rows } = await session.execute(TAKE_FENCE).finally(() => session.close());
  const engine = new PostgresEngine(url, rows[0] as Fence);
  try {
    await migrate(engine);
  } catch (error) {
    await engine.close();
    throw error;
  }
  return Database.open(engine);
}
