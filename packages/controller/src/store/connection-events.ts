import type { HostName } from '@rolecall/protocol';
import { defineWrite } from './commit.ts';
import type { Database } from './database.ts';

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

/**
 * Records a connection, unless the host is already recorded as connected. All hosts reconnect after a controller
 * restart, which is not worth an event.
 */
export function recordConnected(database: Database, host: HostName, at: number, isRestarted: boolean): void {
  if (isRestarted) add(database, host, { at, became: 'restarted' });
  else if ((lastEvent(database, host)?.became ?? 'lost') === 'lost') add(database, host, { at, became: 'linked' });
}

export const recordDisconnected = defineWrite((database: Database, host: HostName, at: number): void =>
  add(database, host, { at, became: 'lost' }),
);

function add(database: Database, host: HostName, { at, became }: StoredConnectionEvent): void {
  database.run('INSERT INTO host_link (host, at, became) VALUES (?, ?, ?)', host, at, became);
  database.run(
    `DELETE FROM host_link WHERE host = ? AND id <= (
       SELECT id FROM host_link WHERE host = ? ORDER BY at DESC, id DESC LIMIT 1 OFFSET ?)`,
    ...[host, host, MAX_EVENTS_PER_HOST],
  );
}

const lastEvent = (database: Database, host: HostName): StoredConnectionEvent | undefined =>
  database.get<StoredConnectionEvent>(
    'SELECT at, became FROM host_link WHERE host = ? ORDER BY at DESC, id DESC LIMIT 1',
    host,
  );

/** Returns a host's connection events, newest first. */
export const connectionEventsOf = (
  database: Database,
  host: HostName,
  { after, until, most }: Span,
): readonly StoredConnectionEvent[] =>
  database.all<StoredConnectionEvent>(
    `SELECT at, became FROM host_link WHERE host = ? AND at > ? AND at <= ? ORDER BY at DESC, id DESC LIMIT ?`,
    ...[host, after, until, most],
  );
