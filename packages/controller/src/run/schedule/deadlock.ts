import type { Fault, InstanceId } from '@rolecall/protocol';
import { titleOf } from '@rolecall/protocol/id-parts';
import type { InstanceState } from '../state/instance-state.ts';
import type { Obstruction } from './gates/gate.ts';
import { obstructionsOf } from './gates/gates.ts';
import type { RoundIndex } from './round-index.ts';

/** Instances whose wait can never end, and the error that they fail with. */
export interface Deadlock {
  readonly instances: readonly InstanceState[];
  readonly fault: Fault;
}

type Waits = ReadonlyMap<InstanceId, readonly Obstruction[]>;

/** Longer cycles are shortened in the message. */
const MAX_NAMED = 8;

const HINT =
  'nothing was started for these instances; check their `after` options and locks, then run the command again';

/**
 * Looks for a wait that nothing can satisfy. Call it only for a round without moves. Returns undefined while a host is
 * still working, or while the run may be waiting for something external.
 */
export function findDeadlock(index: RoundIndex): Deadlock | undefined {
  const open = index.run.instances.values().filter(({ phase }) => phase !== 'ended');
  // A job in the phase `asking` that has no move is waiting for its locks.
  if (open.length === 0 || open.some(({ phase }) => phase !== 'waiting' && phase !== 'asking')) return undefined;
  const waits: Waits = new Map(open.map((state) => [state.instance, obstructionsOf(index.placed(state), index)]));
  const cycle = findCycle(waits);
  if (cycle !== undefined) return deadlock(index, cycle, `deadlock: ${describeCycle(cycle)}`);
  if ([...waits.values()].flat().some(({ external }) => external)) return undefined;
  const stuck = [...waits].find(([, held]) => blockersIn(waits, held).length === 0);
  if (stuck === undefined) return undefined;
  const [instance, held] = stuck;
  const reasons = held.map(({ reason }) => reason).join('; ');
  return deadlock(index, [instance], `${titleOf(instance)} can never start: ${reasons}`);
}

const deadlock = (index: RoundIndex, instances: readonly InstanceId[], message: string): Deadlock => ({
  instances: instances.flatMap((instance) => index.get(instance) ?? []),
  fault: { code: 'deadlock', message, hint: HINT },
});

/** Returns the instances that cause these waits and are waiting themselves. */
const blockersIn = (waits: Waits, held: readonly Obstruction[]): readonly InstanceId[] =>
  held.flatMap(({ by, external }) => (by !== undefined && !external && waits.has(by) ? [by] : []));

/** Depth-first search. It uses no recursion, because a chain of waits can be as long as the run. */
function findCycle(waits: Waits): readonly InstanceId[] | undefined {
  const cleared = new Set<InstanceId>();
  for (const root of waits.keys()) {
    const path = [root];
    const onPath = new Set(path);
    for (let current = path.at(-1); current !== undefined; current = path.at(-1)) {
      const next = blockersIn(waits, waits.get(current) ?? []).find((blocker) => !cleared.has(blocker));
      if (next === undefined) {
        cleared.add(current);
        onPath.delete(current);
        path.pop();
      } else if (onPath.has(next)) {
        return path.slice(path.indexOf(next));
      } else {
        onPath.add(next);
        path.push(next);
      }
    }
  }
  return undefined;
}

function describeCycle(cycle: readonly InstanceId[]): string {
  const [first, ...others] = cycle.map(titleOf);
  if (others.length === 0) return `${first} waits for itself`;
  const named =
    others.length > MAX_NAMED ? [...others.slice(0, MAX_NAMED), `${others.length - MAX_NAMED} more`] : others;
  return `${first} waits for ${[...named, first].join(', which waits for ')}`;
}
