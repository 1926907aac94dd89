import { type StartGuard, startGuard } from '@rolecall/roles';
import { DATA, KEY } from './places.ts';

/**
 * Messages expire anyway, so older or missing ones do no harm. Another node's volume does: both nodes would have one key.
 * A volume without a stamp is new, and `controller identity restore` has put the key there.
 */
const REJOIN = `test -s "$1" || { echo "$1 is missing"; exit 1; }
test "$3" != foreign || test ! -e "$2" || { echo "the volume belongs to another node"; exit 1; }`;

/** Keeps a node from starting on another node's volume. */
export function wakuGuard(): StartGuard {
  const guard = startGuard({
    name: 'waku',
    unit: 'waku.service',
    dataDirectories: [DATA],
    hasData: ['test', '-s', KEY],
    rejoin: ['sh', '-c', REJOIN, 'rejoin', KEY, `${DATA}/.rolecall-member`],
    advice: "Attach this node's volume again, or restore its key with controller identity restore.",
  });
  // The plan already refuses a missing or different key. The guard's own check would also block the apply that restores it.
  return { ...guard, before: guard.before.filter(({ kind }) => kind !== 'assert') };
}
