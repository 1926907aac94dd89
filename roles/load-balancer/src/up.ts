import {
  type DiagnosticText,
  diagnostic,
  joinDiagnostics,
  passWithWarning,
  type RawAnswers,
  type Warning,
} from '@rolecall/roles';
import { serversOf } from './config.ts';
import type { Params } from './params.ts';
import { ANSWER_PORT } from './places.ts';

/** Maximum number of back ends to list in a warning. */
const MAX_LISTED = 10;

/** The columns of HAProxy's statistics that the probe uses. */
interface Row {
  readonly status: string;
  readonly check_status: string;
  /** The result of the agent check. Empty if there is none. */
  readonly agent_status: string;
}

/** Parses HAProxy's CSV statistics into rows keyed by front end and back end. */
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

/** Returns true if the back end has been checked and is not in the middle of recovering. */
const isSettled = ({ status, check_status, agent_status }: Row): boolean =>
  check_status !== 'INI' && agent_status !== 'INI' && !/^DOWN \d/.test(status);

const isDown = ({ status }: Row): boolean => status.startsWith('DOWN');
const failsAgentCheck = (row: Row): boolean => !isDown(row) && !['', 'CHECKED'].includes(row.agent_status);

function listWarning(
  code: 'backend_down' | 'backend_not_drainable',
  heading: string,
  names: readonly string[],
): readonly DiagnosticText[] {
  if (names.length === 0) return [];
  const more = names.length > MAX_LISTED ? ` and ${names.length - MAX_LISTED} more` : '';
  return [diagnostic(code, `${heading}: ${names.slice(0, MAX_LISTED).join(', ')}${more}`)];
}

/** Checks that HAProxy is running the new configuration. */
export const hasTaken = ({ status, body }: RawAnswers['http'], digest: string): true | string =>
  (status === 200 && body === digest) ||
  'it is still using its old configuration: run `journalctl -u haproxy` on the host to see why it rejected the new one';

/**
 * Checks that HAProxy has tried every back end. Those that are down are only reported, unless a front end in `serving`
 * has lost all of them: then the new configuration is the likely cause, and must not reach the other balancers.
 */
export function haveAnswered(
  { body }: RawAnswers['http'],
  { frontends }: Params,
  serving: readonly string[] = [],
): true | string | Warning {
  const rows = readRows(body);
  const all = Object.entries(frontends).flatMap(([name, frontend]) =>
    serversOf(frontend).map((server) => ({
      frontend: name,
      title: `${server.name} of ${name}`,
      row: rows.get(`${name} ${server.name}`),
    })),
  );
  // A long response is truncated, so some rows may be missing.
  const known = all.flatMap(({ title, row }) => (row === undefined ? [] : [{ title, row }]));
  const settled = known.filter(({ row }) => isSettled(row)).length;
  if (settled < known.length) return `${settled} of ${known.length} back ends have been checked`;
  const dead = serving.find((name) =>
    all.filter(({ frontend }) => frontend === name).every(({ row }) => row !== undefined && isDown(row)),
  );
  if (dead !== undefined) return `the front end ${dead} has no live back end, although it had one before this run`;
  const titlesWhere = (predicate: (row: Row) => boolean) =>
    known.filter(({ row }) => predicate(row)).map(({ title }) => title);
  const warnings = [
    ...listWarning('backend_down', 'back ends that are not responding', titlesWhere(isDown)),
    ...listWarning(
      'backend_not_drainable',
      `back ends that cannot be drained because port ${ANSWER_PORT} is not responding`,
      titlesWhere(failsAgentCheck),
    ),
  ];
  return warnings.length === 0 || passWithWarning(joinDiagnostics(warnings));
}
