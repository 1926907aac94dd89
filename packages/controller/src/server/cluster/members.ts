import { ControllerError } from '@rolecall/protocol/controller-error';
import { MAX_ADDRESSES } from '@rolecall/protocol/limits';
import type { ClusterMember } from '../../contract/cluster.ts';
import type { ControllerRow } from '../../store/postgres/lease.ts';

/** A controller that has not reached the database for this long counts as unreachable. */
const SILENT_MS = 5_000;

export function memberOf(row: ControllerRow, leader: string | null): ClusterMember {
  const { id, name, url, version, seen, problem, stopped, silentMs } = row;
  const idle = stopped === 1 ? 'stopped' : silentMs > SILENT_MS ? 'unreachable' : 'standby';
  return { name, url, version, state: id === leader ? 'leader' : idle, seen, problem };
}

/**
 * Returns the standby with this name or URL, or else the one with the newest release.
 * @throws ControllerError `no_standby`
 */
export function chooseSuccessor(rows: readonly ControllerRow[], leader: string, to: string | undefined): ControllerRow {
  const named = rows.filter(({ name, url }) => to === undefined || [name, url, name.replace(/:\d+$/, '')].includes(to));
  const [chosen] = named
    .filter((row) => memberOf(row, leader).state === 'standby' && row.problem === null)
    .sort((a, b) => b.version.localeCompare(a.version, 'en', { numeric: true }));
  if (chosen !== undefined) return chosen;
  const why = to === undefined ? 'no standby is ready' : describeRefusal(to, named[0] && memberOf(named[0], leader));
  throw new ControllerError('no_standby', `cannot hand over: ${why}`, {
    hint: 'List the controllers with: controller controllers status',
  });
}

function describeRefusal(name: string, member: ClusterMember | undefined): string {
  if (member === undefined) return `there is no controller "${name}"`;
  if (member.state === 'leader') return `${name} is already the leader`;
  return member.state === 'standby' ? `${name} cannot lead: ${member.problem}` : `${name} is ${member.state}`;
}

/** Returns the controllers' URLs in a stable order. If there are too many, the first URLs of running controllers stay. */
export function addressesOf(rows: readonly ControllerRow[]): readonly string[] {
  const isGone = ({ stopped, silentMs }: ControllerRow): number => Number(stopped === 1 || silentMs > SILENT_MS);
  const sorted = rows.toSorted((a, b) => isGone(a) - isGone(b) || a.url.localeCompare(b.url));
  const all = new Set([...sorted.map(({ url }) => url), ...sorted.flatMap(({ addresses }) => addresses.split(','))]);
  return [...all].slice(0, MAX_ADDRESSES).sort();
}
