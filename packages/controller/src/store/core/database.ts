import type { Engine } from './engine.ts';
import { HostCache } from './host-cache.ts';
import { Reader } from './reader.ts';
import { Transaction } from './transaction.ts';
import { WriteQueue } from './write-queue.ts';

/** The controller's store. Reads see committed data only, and committed data is durable, so it is safe to acknowledge. */
export class Database extends Reader {
  readonly hosts = new HostCache();
  readonly writes: WriteQueue;
  readonly #engine: Engine;

  private constructor(engine: Engine) {
    super(engine.dialect, engine.read);
    this.#engine = engine;
    this.writes = new WriteQueue(new Transaction(engine, this.hosts));
  }

  /** Takes ownership of an engine whose schema is up to date. */
  static async open(engine: Engine): Promise<Database> {
    const database = new Database(engine);
    try {
      await database.hosts.load(database);
    } catch (error) {
      await engine.close();
      throw error;
    }
    return database;
  }

  /** Waits for the queued writes, and disconnects. */
  async close(): Promise<void> {
    await this.writes.flush();
    await this.#engine.close();
  }
}
