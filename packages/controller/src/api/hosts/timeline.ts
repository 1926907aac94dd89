import type { Access, HostEvent, HostEventKind, HostName, Input, Json, Output } from '@rolecall/protocol';
import { flatMapAsync } from '../../async-arrays.ts';
import { changesOn } from '../../store/changes/host-changes.ts';
import { commandsOn, type StoredCommand } from '../../store/commands/commands.ts';
import type { Database } from '../../store/core/database.ts';
import { isRealChange } from '../../store/fact-values/difference.ts';
import { differencesOn, type StoredChange } from '../../store/facts/fact-history.ts';
import { connectionEventsOf, type Span } from '../../store/hosts/connection-events.ts';

/** Maximum number of fact changes per event. A package upgrade can change hundreds. */
const MAX_CHANGES = 50;
/** Maximum length of a value. The fact's history has the full value. */
const MAX_VALUE_LENGTH = 2_000;

type Source = (database: Database, host: HostName, span: Span, access: Access) => Promise<readonly HostEvent[]>;

/** Loaders for each kind of event. Each returns the newest events first. */
const SOURCES: Readonly<Record<HostEventKind, Source>> = {
  change: async (database, host, span) =>
    (await changesOn(database, host, span)).map((change) => ({ is: 'change', ...change })),
  facts: async (database, host, span) =>
    (await differencesOn(database, host, span, MAX_CHANGES)).map(({ at, changes, count }) => ({
      ...{ is: 'facts', at, more: count - changes.length },
      changes: changes.filter(isRealChange).map(toHostChange),
    })),
  link: async (database, host, span) =>
    (await connectionEventsOf(database, host, span)).map((link) => ({ is: 'link', ...link })),
  command: async (database, host, span, access) =>
    (await commandsOn(database, host, span)).map((command) => ({ is: 'command', ...redactFor(access, command) })),
};

const KINDS = Object.keys(SOURCES) as HostEventKind[];

/**
 * Returns a page of a host's events, newest first. Events can share a timestamp, so the cursor also counts how many of
 * them have already been returned.
 */
export async function timelineOf(
  database: Database,
  { host, kinds, since, from, most }: Input<'hosts.timeline'>,
  access: Access,
): Promise<Output<'hosts.timeline'>> {
  const { until, skip } = from ?? { until: Number.MAX_SAFE_INTEGER, skip: 0 };
  const span = { after: since - 1, until, most: skip + most + 1 };
  const found = (
    await flatMapAsync(kinds.length === 0 ? KINDS : KINDS.filter((kind) => kinds.includes(kind)), async (kind) =>
      SOURCES[kind](database, host, span, access),
    )
  ).sort((a, b) => b.at - a.at);
  const page = found.slice(skip, skip + most);
  const last = page.at(-1);
  const seen = found.slice(0, skip + most).filter(({ at }) => at === last?.at).length;
  return {
    events: page.filter((event) => event.is !== 'facts' || event.changes.length > 0 || event.more > 0),
    next: last === undefined || found.length <= skip + most ? null : { until: last.at, skip: seen },
  };
}

const toHostChange = ({ at, path, before, after }: StoredChange) => ({
  at,
  path,
  ...(before === undefined ? {} : { from: truncate(before) }),
  ...(after === undefined ? {} : { to: truncate(after) }),
});

function truncate(value: Json): Json {
  const text = typeof value === 'string' ? value : JSON.stringify(value);
  return text.length > MAX_VALUE_LENGTH ? `${text.slice(0, MAX_VALUE_LENGTH)}…` : value;
}

/**
 * Hides arguments and output from viewers. They may contain data that only operators who can run commands should see.
 */
function redactFor(access: Access, { started, argv, fault, ...rest }: StoredCommand) {
  if (access !== 'view') return { ...rest, at: started, argv: [...argv], fault };
  const { code, message } = fault ?? {};
  return {
    ...{ ...rest, at: started, argv: argv.slice(0, 1) },
    fault: code === undefined || message === undefined ? null : { code, message },
  };
}
