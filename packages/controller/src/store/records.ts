import type {
  Calendar,
  FollowedSite,
  HeldWork,
  Period,
  Rotation,
  RunEventOf,
  RunId,
  Schedule,
  SiteMode,
} from '@rolecall/protocol';
import type { StoppedService } from '@rolecall/protocol/api/overview';
import { sql } from 'kysely';
import { commit, type StoreWrite } from './core/commit.ts';
import type { Database } from './core/database.ts';
import type { Reader } from './core/reader.ts';
import { countChanges } from './core/sql.ts';
import { defineStatement } from './core/statements.ts';
import type { Transaction } from './core/transaction.ts';
import { defineWrite } from './core/write.ts';
import type { SiteHost } from './hosts/host-roles.ts';

const MAX_ATTEMPTS = 20;

class ConcurrentUpdate extends Error {}

const putRecord = defineStatement(({ query }: Transaction, kind: string, name: string, body: string) =>
  query
    .insertInto('workflow_record')
    .values({ kind, name, body })
    .onConflict((conflict) => conflict.columns(['kind', 'name']).doUpdateSet({ body })),
);

const replaceRecord = defineWrite(
  async (transaction: Transaction, kind: string, name: string, before: string, body: string) => {
    const update = transaction.query
      .updateTable('workflow_record')
      .set({ body })
      .where('kind', '=', kind)
      .where('name', '=', name)
      .where('body', '=', before);
    if ((await countChanges(transaction, update)) === 0)
      throw new ConcurrentUpdate(`the ${kind} ${name} keeps being changed concurrently`);
  },
);

const dropRecord = defineStatement(({ query }: Transaction, kind: string, name: string) =>
  query.deleteFrom('workflow_record').where('kind', '=', kind).where('name', '=', name),
);

const selectBodies = ({ query }: Reader, kind: string) =>
  query.selectFrom('workflow_record').select('body').where('kind', '=', kind);

const bodyOf = async (reader: Reader, kind: string, name: string): Promise<string | undefined> =>
  (await selectBodies(reader, kind).where('name', '=', name).executeTakeFirst())?.body;

/** Returns the kinds of all collections that have records. */
export const recordKinds = async ({ query }: Reader): Promise<readonly string[]> =>
  (await query.selectFrom('workflow_record').select('kind').distinct().execute()).map(({ kind }) => kind);

/** A small collection of JSON documents. The runs and blobs that they name are not pruned. */
export class Records<T extends { readonly name: string }> {
  readonly #kind: string;

  constructor(kind: string) {
    this.#kind = kind;
  }

  async get(reader: Reader, name: string): Promise<T | undefined> {
    const body = await bodyOf(reader, this.#kind, name);
    return body === undefined ? undefined : JSON.parse(body);
  }

  /** Returns all records, ordered by name. */
  async list(database: Database): Promise<T[]> {
    return (await selectBodies(database, this.#kind).orderBy('name').execute()).map(({ body }) => JSON.parse(body));
  }

  async withPrefix(reader: Reader, prefix: string): Promise<T[]> {
    const rows = await selectBodies(reader, this.#kind)
      .where(sql<string>`substr(name, 1, ${sql.lit(prefix.length)})`, '=', prefix)
      .execute();
    return rows.map(({ body }) => JSON.parse(body));
  }

  put(record: T): StoreWrite {
    return putRecord(this.#kind, record.name, JSON.stringify(record));
  }

  drop(name: string): StoreWrite {
    return dropRecord(this.#kind, name);
  }

  /**
   * Changes a record atomically, and returns the result, or undefined if it does not exist. `change` returns the new
   * record and any writes to commit with it. It is called again if another writer was faster.
   */
  async update(
    database: Database,
    name: string,
    change: (record: T) => readonly [T, ...StoreWrite[]],
  ): Promise<T | undefined> {
    for (let attempt = 1; ; attempt++) {
      const before = await bodyOf(database, this.#kind, name);
      if (before === undefined) return undefined;
      const [record, ...writes] = change(JSON.parse(before));
      const body = JSON.stringify(record);
      if (body === before && writes.length === 0) return record;
      try {
        await commit(database, replaceRecord(this.#kind, name, before, body), ...writes);
        return record;
      } catch (error) {
        if (!(error instanceof ConcurrentUpdate) || attempt === MAX_ATTEMPTS) throw error;
      }
    }
  }
}

export const followedSites = new Records<FollowedSite>('followed-site');
export const schedules = new Records<Schedule>('schedule');
export const periods = new Records<Period>('period');
export const rotations = new Records<Rotation>('rotation');
/** Rotations that wait for their turn. */
export const rotationRequests = new Records<Rotation>('rotation-request');
/** The latest plan that was submitted for review, for each site and git tree. */
export const reviews = new Records<{
  readonly name: string;
  readonly plan: RunId;
  readonly at: number;
  readonly secrets: Readonly<Record<string, number>>;
}>('review');
/** The secrets whose stored value is a copy from an external store. */
export const importedSecrets = new Records<{ readonly name: string }>('imported-secret');
/** How far each periodic task has got: a time in epoch milliseconds, and the items that it has handled. */
export const positions = new Records<{ readonly name: string; readonly at: number; readonly seen?: readonly string[] }>(
  'position',
);
/** The immediate drift repairs of the last hour, in one record. */
export const recentRepairs = new Records<{
  readonly name: 'all';
  readonly repairs: readonly { readonly host: string; readonly at: number }[];
}>('recent-repairs');

/** A wait for a freeze to end, or for a window to open. */
export interface CalendarWait extends Pick<RunEventOf<'created'>, 'site' | 'cause'> {
  /** The calendars in the site's code. */
  readonly declared: readonly Calendar[];
  /** The periods that were closed when it started. */
  readonly reasons: readonly string[];
}
export const heldWork = new Records<HeldWork & { readonly name: string; readonly wait?: CalendarWait | undefined }>(
  'held-work',
);
/** Each site's hosts and mode from before its running apply. */
export const hostsBeforeApply = new Records<{
  readonly name: string;
  readonly run: RunId;
  readonly hosts: readonly SiteHost[];
  readonly mode: SiteMode | null;
}>('hosts-before-apply');
/** The services that a run has stopped without announcing it, until they are seen running. Named `HOST/UNIT`. */
export const stoppedServices = new Records<StoppedService & { readonly name: string }>('stopped-service');
