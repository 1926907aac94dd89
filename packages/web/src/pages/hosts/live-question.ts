import type { Input, LiveAnswer } from '@rolecall/protocol';

type Question = Pick<Input<'query.live'>, 'ask' | 'condition' | 'select'>;

interface Kind {
  /** Label in the form. The input field completes the phrase. */
  readonly title: string;
  readonly example: string;
  /** Parses the input. Returns undefined if it is incomplete or invalid. */
  readonly read: (text: string) => Question | undefined;
}

/** Placeholder, overridden by the per-host timeout. */
const timeoutMs = 5_000;

const portIn = (text: string): number | undefined =>
  /^\d{1,5}$/.test(text) && Number(text) >= 1 && Number(text) <= 65_535 ? Number(text) : undefined;

/** Queries available in the web console. The CLI supports more. */
export const KINDS: Readonly<Record<string, Kind>> = {
  port: {
    title: 'listens on port',
    example: '443',
    read: (text) => {
      const port = portIn(text);
      // The query also returns outgoing connections to this port, so filter those out.
      const condition = `state = listening and port = ${port}`;
      if (port === undefined) return undefined;
      return { ask: { ask: 'sockets', port }, condition, select: ['transport', 'address', 'program'] };
    },
  },
  program: {
    title: 'runs the program',
    example: 'nginx',
    read: (name) => (name === '' ? undefined : { ask: { ask: 'processes', name }, select: ['pid', 'user', 'unit'] }),
  },
  unit: {
    title: 'has the unit',
    example: 'nginx.service',
    read: (name) =>
      name === '' || /[*?[\s]/.test(name) ? undefined : { ask: { ask: 'unit', name }, select: ['active', 'enabled'] },
  },
  file: {
    title: 'has the file',
    example: '/etc/resolv.conf',
    read: (path) =>
      path.startsWith('/')
        ? { ask: { ask: 'file', path, as: 'digest' }, select: ['sha256', 'size', 'mode', 'owner'] }
        : undefined,
  },
  reaches: {
    title: 'reaches',
    example: 'db-1:5432',
    read: (text) => {
      const [, host = '', digits = ''] = /^(.+):(\d+)$/.exec(text) ?? [];
      const port = portIn(digits);
      if (port === undefined) return undefined;
      return { ask: { ask: 'tcp', host, port, timeoutMs }, select: ['connectMs'] };
    },
  },
};

/** A host's result: `yes` with details, `no`, or `nothing` if it could not respond. */
export type HostResult = 'yes' | 'no' | 'nothing';

export const liveVerdictOf = ({ is }: LiveAnswer): HostResult =>
  is === 'value' ? 'yes' : is === 'absent' ? 'no' : 'nothing';

const MAX_ROWS = 5;

/** Formats a result on one line. */
export function answerText(answer: LiveAnswer): string {
  if (answer.is === 'absent') return `no: ${answer.reason}`;
  if (answer.is !== 'value') return `no response: ${answer.reason}`;
  const rows = answer.rows.map((row) =>
    Object.values(row)
      .filter((value) => value !== null)
      .map((value) => (typeof value === 'string' ? value : JSON.stringify(value)))
      .join(' '),
  );
  const more = rows.length > MAX_ROWS ? `, and ${rows.length - MAX_ROWS} more` : '';
  return `yes: ${rows.slice(0, MAX_ROWS).join(', ')}${more}`;
}

/** Groups the hosts that did not respond by reason, most frequent first. */
export const withoutAnswer = (
  answers: Iterable<LiveAnswer>,
): readonly { readonly reason: string; readonly hosts: readonly string[] }[] =>
  [
    ...Map.groupBy(
      [...answers].filter((answer) => liveVerdictOf(answer) === 'nothing'),
      reasonOf,
    ),
  ]
    .map(([reason, group]) => ({ reason, hosts: group.map(({ host }) => host).sort() }))
    .sort((a, b) => b.hosts.length - a.hosts.length);

const reasonOf = (answer: LiveAnswer): string => ('reason' in answer ? answer.reason : '');
