import type { Item } from './items.ts';

const RUNS_CODE: readonly string[] = ['command', 'ansible.module', 'ansible.task'];

function asCommand(item: Item, argv: readonly string[], unless: readonly string[]): Item {
  const params = { argv, unless, onInterrupted: 'rerun' };
  return { ...item, kind: 'command', key: argv.join(' ').slice(-190), params };
}

/** Returns a command that succeeds if a service is already running, or already stopped. */
export const serviceCheck = (name: string, running: boolean): readonly string[] =>
  running
    ? ['systemctl', 'is-active', '--quiet', name]
    : ['sh', '-c', '! systemctl is-active --quiet "$1"', 'is stopped', name];

/** Only the first task creates the user, and `append` adds to the groups of the earlier tasks. */
function laterUser(earlier: Item['params'], later: Item['params']): Item['params'] {
  const groups = [...new Set([earlier.groups, later.groups].flat())];
  const { append: _, ...exact } = later;
  const isAppended = later.append === true && earlier.groups !== undefined;
  const params = isAppended ? { ...(earlier.append ? later : exact), groups } : later;
  const endsAppending = !isAppended && earlier.append === true && later.groups !== undefined;
  return { ...params, ...(endsAppending && { append: false }), createHome: earlier.createHome };
}

/**
 * Returns the items for a task whose resource an earlier task may have declared. Those are merged at the position of
 * the first, so whatever must happen at the later position becomes a command.
 */
export function afterEarlier(item: Item, items: readonly Item[]): readonly Item[] {
  const { kind, key, params } = item;
  const isSame = (other: Item) => other.kind === kind && other.key === key && other.delegate === item.delegate;
  const index = items.findLastIndex(isSame);
  const earlier = items[index];
  if (earlier === undefined) return [item];
  if (kind === 'user') {
    const merged = Object.assign({}, ...items.filter(isSame).map((other) => other.params));
    return [{ ...item, params: laterUser(merged, params) }];
  }
  const between = items.slice(index + 1);
  const mayBeUndone = between.some(
    (other) => RUNS_CODE.includes(other.kind) && !other.params.changesNothing && !other.isSilent,
  );
  if (kind === 'absent' && params.recursive === true && mayBeUndone) {
    const isGone = ['sh', '-c', 'test ! -e "$1" && test ! -L "$1"', 'is absent', key];
    return [asCommand(item, ['rm', '-rf', '--one-file-system', '--', key], isGone)];
  }
  const { running, ...rest } = params;
  if (kind !== 'service' || typeof running !== 'boolean') return [item];
  const before = items.findLast((other) => isSame(other) && 'running' in other.params);
  const isMoved = before === undefined ? between.length > 0 : before.params.running === running && mayBeUndone;
  if (!isMoved) return [item];
  const command = asCommand(item, ['systemctl', running ? 'start' : 'stop', key], serviceCheck(key, running));
  return Object.keys(rest).length === 0 ? [command] : [{ ...item, params: rest }, command];
}
