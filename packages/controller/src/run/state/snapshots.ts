import type { HostName, RunId } from '@rolecall/protocol';
import type { Database } from '../../store/core/database.ts';
import { eventsOf } from '../../store/runs/runs.ts';
import { nextTurn } from '../../time-slicing.ts';
import { emptyState, type RunState, reduce } from './state.ts';

/** A snapshot of a run after one of its events. */
export interface Moment {
  readonly seq: number;
  readonly state: RunState;
  readonly away: ReadonlySet<HostName>;
}

/** Number of events between cached snapshots. */
const SNAPSHOT_INTERVAL = 1_000;
/** Number of runs cached. A user who rewinds a run requests many of its snapshots. */
const MAX_RUNS = 2;

const INITIAL: Moment = { seq: 0, state: emptyState, away: new Set() };

/** Reconstructs past states of runs. Snapshots are cheap to cache, because states share their unchanged parts. */
export class RunSnapshots {
  readonly #database: Database;
  readonly #snapshots = new Map<RunId, Moment[]>();

  constructor(database: Database) {
    this.#database = database;
  }

  /** Returns the snapshot after event `seq`, or after the last event if there are fewer. */
  async at(run: RunId, seq: number): Promise<Moment> {
    const known = this.#snapshotsOf(run);
    let now = known.findLast((snapshot) => snapshot.seq <= seq) ?? INITIAL;
    while (now.seq < seq) {
      const events = await eventsOf(this.#database, run, now.seq, Math.min(SNAPSHOT_INTERVAL, seq - now.seq));
      if (events.length === 0) break;
      now = events.reduce(applyEvent, now);
      if (now.seq % SNAPSHOT_INTERVAL === 0 && now.seq > (known.at(-1)?.seq ?? 0)) known.push(now);
      await nextTurn();
    }
    return now;
  }

  #snapshotsOf(run: RunId): Moment[] {
    const known = this.#snapshots.get(run) ?? [];
    this.#snapshots.delete(run);
    this.#snapshots.set(run, known);
    const [oldest] = this.#snapshots.keys();
    if (this.#snapshots.size > MAX_RUNS && oldest !== undefined) this.#snapshots.delete(oldest);
    return known;
  }
}

function applyEvent({ state, away }: Moment, event: Awaited<ReturnType<typeof eventsOf>>[number]): Moment {
  const { seq, body } = event;
  if (body.event !== 'linked') return { seq, state: reduce(state, event), away };
  const others = new Set(away);
  if (body.linked) others.delete(body.host);
  else others.add(body.host);
  return { seq, state, away: others };
}
