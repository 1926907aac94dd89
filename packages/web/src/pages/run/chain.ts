import type { HostName, InstanceId } from '@rolecall/protocol';
import { partsOfInstance, titleOf } from '@rolecall/protocol/id-parts';
import { printable } from '@rolecall/protocol/printable';
import type { RunView } from '@rolecall/protocol/run-view';
import { standingOf } from '@rolecall/protocol/standing';
import { durationOf } from '../../parts/time.ts';
import { reasonOf, type Waits } from './standing.ts';

/** A piece of a sentence; one that names an instance or a host is a link to it. */
export interface Piece {
  readonly text: string;
  readonly instance?: InstanceId;
  readonly host?: HostName;
}

/** Nobody reads a longer sentence. */
const LONGEST = 12;

/**
 * What an instance waits for, what that waits for, and so on to what everything waits for: `waits for redis@db-2, which waits for the host db-2, which
 * is away since 3 min`. `now`: in milliseconds since 1970.
 */
export function chainOf(run: RunView, from: InstanceId, waits: Waits, now: number): readonly Piece[] {
  const pieces: Piece[] = [];
  const seen = new Set<InstanceId>();
  let id = from;
  while (!seen.has(id) && seen.size < LONGEST) {
    seen.add(id);
    const view = run.instances.get(id);
    const wait = view?.doing === 'waiting' ? waits.get(id)?.[0] : undefined;
    if (wait?.by == null || !run.instances.has(wait.by)) {
      const end = endOf(run, id, waits, now);
      return pieces.length === 0 ? end : [...pieces, { text: ', which ' }, ...end];
    }
    pieces.push({ text: pieces.length === 0 ? 'waits for ' : ', which waits for ' });
    pieces.push({ text: titleOf(wait.by), instance: wait.by });
    id = wait.by;
  }
  return pieces;
}

/** What the last one of a chain does, so that the others wait. */
function endOf(run: RunView, id: InstanceId, waits: Waits, now: number): readonly Piece[] {
  const view = run.instances.get(id);
  if (view === undefined) return [{ text: 'is not part of this run' }];
  const { word, about } = standingOf(view, run);
  const host = view.host ?? partsOfInstance(id).host;
  const away = run.away.get(host);
  if (word === 'away' && away !== undefined) {
    return [
      { text: 'waits for the host ' },
      { text: host, host },
      { text: `, which is away since ${ageOf(away, now)}` },
    ];
  }
  const why = word === 'waiting' ? reasonOf(view, waits) : printable(about);
  if (word === 'waiting') return [{ text: why === '' ? 'is about to begin' : `waits: ${why}` }];
  if (view.doing === 'ended') return [{ text: `is ${word}` }];
  const since = view.since === undefined ? '' : ` since ${ageOf(view.since, now)}`;
  if (word === 'working') return [{ text: `is working${why === '' ? '' : ` (${why})`}${since}` }];
  return [{ text: `is ${word}${since}${why === '' ? '' : `: ${why}`}` }];
}

const ageOf = (at: number, now: number): string => durationOf(Math.max(0, now - at));
