import type { InstanceId, RunEventOf, RunId } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { flatMapAsync } from '../async-arrays.ts';
import type { Database } from '../store/database.ts';
import { createdOf, eventsOf, findRun, listRuns } from '../store/runs.ts';
import { cached } from './cached.ts';

type Created = RunEventOf<'created'>;

/** A finished or running apply, with what it decided and which instances it brought up. */
export interface PastApply {
  readonly created: Created;
  readonly decided: readonly RunEventOf<'decided'>[];
  readonly succeeded: ReadonlySet<InstanceId>;
}

const PAGE_SIZE = 1_000;
/** Maximum number of applies to search per site. */
const MAX_APPLIES = 100_000;

interface Page {
  /** Newest first. Their fencing terms give the order in which they held the site's lease. */
  readonly applies: readonly Created[];
  readonly next: RunId | undefined;
}

async function readPage(database: Database, site: string, before?: RunId): Promise<Page> {
  const rows = await listRuns(database, PAGE_SIZE, { site, mode: 'apply', ...(before && { before }) });
  if (before !== undefined && rows.length === 0 && (await findRun(database, before)) === undefined)
    throw new ControllerError('no_run', `The history of ${site} was pruned while it was being read`, {
      hint: 'try again',
    });
  const applies = await flatMapAsync(rows, async ({ run }) => (await createdOf(database, run)) ?? []);
  return { applies: applies.sort((a, b) => b.term - a.term), next: rows[PAGE_SIZE - 1]?.run };
}

/**
 * Finds the run that gave an instance its version of the site. Runs are cached, so use a new object for each batch of
 * lookups.
 */
export class ApplyHistory {
  readonly #database: Database;
  readonly #runs = new Map<RunId, Promise<PastApply | undefined>>();
  readonly #created = new Map<RunId, Promise<Created | undefined>>();
  readonly #pages = new Map<string, Promise<Page>>();

  constructor(database: Database) {
    this.#database = database;
  }

  /** Yields the applies of a site, newest first, in pages. Backups and runbooks count as applies. */
  async *pages(site: string): AsyncIterable<readonly Created[]> {
    let before: RunId | undefined;
    for (let read = 0; read < MAX_APPLIES; read += PAGE_SIZE) {
      const page: Page = await cached(this.#pages, `${site} ${before}`, () => readPage(this.#database, site, before));
      yield page.applies;
      before = page.next;
      if (before === undefined) return;
    }
    throw new ControllerError('no_run', `The earlier version of ${site} is not among its last ${MAX_APPLIES} applies`, {
      hint: 'apply the site again, or shorten its history with: controller data retention',
    });
  }

  /** Returns the applies that followed the given one, newest first. */
  async after({ site, term }: Pick<Created, 'site' | 'term'>): Promise<readonly Created[]> {
    const later: Created[] = [];
    for await (const page of this.pages(site)) {
      later.push(...page.filter((other) => other.term > term));
      if (page.some((other) => other.term <= term)) break;
    }
    return later;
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
    for await (const page of this.pages(site)) {
      for (const other of page) {
        if (other.term < term && (await this.#read(other.run))?.succeeded.has(instance))
          return this.sourceOf(other.run, instance);
      }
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
