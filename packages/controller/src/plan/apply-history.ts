import type { InstanceId, RunEventOf, RunId } from '@rolecall/protocol';
import { flatMapAsync } from '../async-arrays.ts';
import type { Database } from '../store/database.ts';
import { createdOf, eventsOf, listRuns } from '../store/runs.ts';
import { cached } from './cached.ts';

type Created = RunEventOf<'created'>;

/** A finished or running apply, with what it decided and which instances it brought up. */
export interface PastApply {
  readonly created: Created;
  readonly decided: readonly RunEventOf<'decided'>[];
  readonly succeeded: ReadonlySet<InstanceId>;
}

/** Maximum number of applies to search per site. */
const MAX_APPLIES = 1_000;

/** Returns the applies of a site, newest first. Their fencing terms give the order in which they held the site's lease. */
export const appliesOf = async (database: Database, site: string): Promise<readonly Created[]> =>
  (
    await flatMapAsync(
      await listRuns(database, MAX_APPLIES, { site, mode: 'apply' }),
      async ({ run }) => (await createdOf(database, run)) ?? [],
    )
  ).sort((a, b) => b.term - a.term);

/**
 * Finds the run that gave an instance its version of the site. Runs are cached, so use a new object for each batch of
 * lookups.
 */
export class ApplyHistory {
  readonly #database: Database;
  readonly #runs = new Map<RunId, Promise<PastApply | undefined>>();
  readonly #created = new Map<RunId, Promise<Created | undefined>>();
  readonly #applies = new Map<string, Promise<readonly Created[]>>();

  constructor(database: Database) {
    this.#database = database;
  }

  /** Returns `run`, or for a rollback the run whose state it restored. Undefined if the history has no such run. */
  async sourceOf(run: RunId, instance: InstanceId): Promise<PastApply | undefined> {
    const past = await this.#read(run);
    const intent = past?.created.intent;
    if (intent?.is !== 'undo') return past;
    const undone = await cached(this.#created, intent.run, () => createdOf(this.#database, intent.run));
    return undone && (await this.before(undone, instance));
  }

  /** Returns the run whose version of the site the instance had when the given run began. */
  async before({ site, term }: Created, instance: InstanceId): Promise<PastApply | undefined> {
    for (const other of await cached(this.#applies, site, () => appliesOf(this.#database, site))) {
      if (other.term < term && (await this.#read(other.run))?.succeeded.has(instance))
        return this.sourceOf(other.run, instance);
    }
    return undefined;
  }

  #read(run: RunId): Promise<PastApply | undefined> {
    return cached(this.#runs, run, () => readApply(this.#database, run));
  }
}

async function readApply(database: Database, run: RunId): Promise<PastApply | undefined> {
  const events = (await eventsOf(database, run)).map(({ body }) => body);
  const created = events.find((event) => event.event === 'created');
  const succeeded = events.flatMap((event) =>
    event.event === 'ended' && (event.outcome === 'ok' || event.outcome === 'changed') ? [event.instance] : [],
  );
  const decided = events.filter((event) => event.event === 'decided');
  return created && { created, decided, succeeded: new Set(succeeded) };
}
