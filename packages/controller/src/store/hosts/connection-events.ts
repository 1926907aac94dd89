import type { HostName } from '@rolecall/protocol';
import { type RawBuilder, type SqlBool, sql } from 'kysely';
import { roundDown } from '../core/column-values.ts';
import { defineLookup } from '../core/lookup.ts';
import type { Reader } from '../core/reader.ts';
import { inChunks, selectList } from '../core/sql.ts';
import { deleteIn } from '../core/statements.ts';
import type { Transaction } from '../core/transaction.ts';
import { defineBulkWrite } from '../core/write.ts';

/** Number of events kept per host, so that a flapping connection can't fill the store. */
const MAX_EVENTS_PER_HOST = 500;

/** A connection event. `restarted` means that the host reconnected after a reboot. */
export interface StoredConnectionEvent {
  readonly at: number;
  readonly became: 'linked' | 'lost' | 'restarted';
}

/** Selects a host's newest events in the range `(after, until]`, up to `most`. */
export interface Span {
  /** Epoch milliseconds, as is `until`. */
  readonly after: number;
  readonly until: number;
  readonly most: number;
}

export const isInSpan = (column: string, { after, until }: Span): RawBuilder<SqlBool> =>
  sql`${sql.ref(column)} > ${roundDown(after)} AND ${sql.ref(column)} <= ${roundDown(until)}`;

interface HostConnectionEvent extends StoredConnectionEvent {
  readonly host: HostName;
}

/** Each host's last event, and the newest event that one more would push over the limit. */
const historyEnds = defineLookup(
  (reader, hosts) =>
    selectList(reader, hosts).select(({ selectFrom }) => {
      const newest = selectFrom('host_link')
        .whereRef('host', '=', 'value')
        .orderBy('at', 'desc')
        .orderBy('id', 'desc')
        .limit(sql.lit(1));
      return [
        newest.select('became').as('became'),
        newest
          .select('id')
          .offset(sql.lit(MAX_EVENTS_PER_HOST - 1))
          .as('excess'),
      ];
    }),
  ({ value }) => value,
);

/** Returns whether the host's last event is a connection. A controller that stops records no disconnects. */
export const wasConnected = async (reader: Reader, host: HostName): Promise<boolean> =>
  ((await historyEnds(reader, host))[0]?.became ?? 'lost') !== 'lost';

/**
 * Records at most one event per host. A connection is skipped if the host is already recorded as connected. All hosts
 * reconnect after a controller restart, which is not worth an event.
 */
export async function addConnectionEvents(
  transaction: Transaction,
  events: readonly HostConnectionEvent[],
): Promise<void> {
  const ends = (await Promise.all(events.map(({ host }) => historyEnds(transaction, host)))).flat();
  const isNews = (_: unknown, index: number): boolean =>
    events[index]?.became !== 'linked' || (ends[index]?.became ?? 'lost') === 'lost';
  await inChunks(events.filter(isNews), (chunk) => transaction.query.insertInto('host_link').values(chunk));
  await deleteIn(
    transaction,
    'host_link',
    'id',
    ends.filter(isNews).flatMap(({ excess }) => excess ?? []),
  );
}

export const recordDisconnected = defineBulkWrite(
  { key: (host: HostName, _at: number) => `host ${host}` },
  (transaction, calls) =>
    addConnectionEvents(
      transaction,
      calls.map(([host, at]) => ({ host, at, became: 'lost' })),
    ),
);

/** Returns a host's connection events, newest first. */
export const connectionEventsOf = (
  { query }: Reader,
  host: HostName,
  span: Span,
): Promise<readonly StoredConnectionEvent[]> =>
  query
    .selectFrom('host_link')
    .select(['at', 'became'])
    .where('host', '=', host)
    .where(isInSpan('at', span))
    .orderBy('at', 'desc')
    .orderBy('id', 'desc')
    .limit(span.most)
    .execute();
