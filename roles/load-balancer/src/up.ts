import { type Noted, noted, type RawAnswers } from '@rolecall/roles';
import { serversOf } from './config.ts';
import type { Params } from './params.ts';
import { ANSWER_PORT } from './places.ts';

/** So many back ends are named. */
const MOST_NAMED = 10;

/** What HAProxy says of one back end; its other columns are not looked at. */
interface Row {
  readonly status: string;
  readonly check_status: string;
  /** What came of asking it whether it takes requests; empty where it is not asked. */
  readonly agent_status: string;
}

/** Reads the table that HAProxy gives programs, by front end and back end. */
function readRows(csv: string): ReadonlyMap<string, Row> {
  const [head = '', ...lines] = csv.replace(/^# /, '').split('\n');
  const columns = head.split(',');
  return new Map(
    lines.map((line) => {
      const cells = line.split(',');
      const cell = (name: keyof Row): string => cells[columns.indexOf(name)] ?? '';
      const row = { status: cell('status'), check_status: cell('check_status'), agent_status: cell('agent_status') };
      return [`${cells[0]} ${cells[1]}`, row];
    }),
  );
}

/** It was looked at, and is not just coming back. */
const isSettled = ({ status, check_status, agent_status }: Row): boolean =>
  check_status !== 'INI' && agent_status !== 'INI' && !/^DOWN \d/.test(status);

const isDown = ({ status }: Row): boolean => status.startsWith('DOWN');
const isDeaf = (row: Row): boolean => !isDown(row) && !['', 'CHECKED'].includes(row.agent_status);

function named(what: string, names: readonly string[]): readonly string[] {
  if (names.length === 0) return [];
  const more = names.length > MOST_NAMED ? ` and ${names.length - MOST_NAMED} more` : '';
  return [`${what}: ${names.slice(0, MOST_NAMED).join(', ')}${more}`];
}

/** Whether it runs with what was written. */
export const hasTaken = ({ status, body }: RawAnswers['http'], digest: string): true | string =>
  (status === 200 && body === digest) ||
  'it still uses its old configuration: `journalctl -u haproxy` on the host says why it rejects the new one';

/**
 * Checks that HAProxy has tried every back end. Those that are down are only reported, unless a front end in `serving`
 * has lost all of them: then the new configuration is the likely cause, and must not reach the other balancers.
 */
export function haveAnswered(
  { body }: RawAnswers['http'],
  { frontends }: Params,
  serving: readonly string[] = [],
): true | string | Noted {
  const rows = readRows(body);
  const all = Object.entries(frontends).flatMap(([name, frontend]) =>
    serversOf(frontend).map((server) => ({
      frontend: name,
      title: `${server.name} of ${name}`,
      row: rows.get(`${name} ${server.name}`),
    })),
  );
  // An answer that is too long was cut, and lacks some.
  const known = all.flatMap(({ title, row }) => (row === undefined ? [] : [{ title, row }]));
  const settled = known.filter(({ row }) => isSettled(row)).length;
  if (settled < known.length) return `${settled} of ${known.length} back ends were looked at`;
  const dead = serving.find((name) =>
    all.filter(({ frontend }) => frontend === name).every(({ row }) => row !== undefined && isDown(row)),
  );
  if (dead !== undefined) return `the front end ${dead} has no live back end, although it had one before this run`;
  const which = (is: (row: Row) => boolean) => known.filter(({ row }) => is(row)).map(({ title }) => title);
  const notes = [
    ...named('back ends that do not answer', which(isDown)),
    ...named(`back ends that cannot be drained, since their port ${ANSWER_PORT} does not answer`, which(isDeaf)),
  ];
  return notes.length === 0 ? true : noted(notes.join('; '));
}
