import { markerPath, relayParams, withIds } from './host-task/items.ts';
import { type Item, idOf } from './items.ts';
import { JinjaError } from './jinja/error.ts';

/** A task or block with `delegate_to`, and the hosts that it may run on. */
export interface Delegation {
  readonly id: string;
  readonly hosts: readonly string[];
}

/** A stretch of a play. It is a use of its own, which starts when the previous one has finished on all hosts. */
export interface PlayPart {
  /** Set if it holds only the tasks of this delegation. */
  readonly delegation?: Delegation | undefined;
  /** Set if it only passes on the results of a `run_once` task in the previous part. */
  readonly shares?: { readonly names: readonly string[]; readonly from: string };
  /** Any failure in it stops all hosts. */
  readonly isFatal?: true;
  /** The play cannot continue without these hosts. */
  readonly needs?: readonly string[] | undefined;
}

/** A place that a host passes with `t.reach`, and the part that it is in from there on. */
export interface Waypoint {
  readonly id: string;
  readonly part: number;
  /** For a flush, the parts of its handlers. */
  readonly handlers?: Readonly<Record<string, number>>;
  /** Set for an include whose loop has an unknown length. Everything inside stays in its part. */
  readonly isOpaque?: true;
}

/** Keeps the hosts of a playbook's play in step. */
export interface PlaySteps {
  /** The playbook stops if more hosts than this fail in the play. */
  readonly maxFailed: number;
  readonly parts: readonly PlayPart[];
  /** The waypoints in order, once for each time that a host may pass them. */
  readonly route: readonly Waypoint[];
}

/** The properties of a play that divide it into parts. */
export interface Divided {
  readonly delegations?: readonly Delegation[];
  readonly steps?: PlaySteps;
}

/** In an imported site, each delegation is a part, and so are the tasks before and after it. */
export const partsOf = ({ steps, delegations = [] }: Divided): readonly PlayPart[] =>
  steps?.parts ?? [{}, ...delegations.flatMap((delegation) => [{ delegation }, {}])];

/** Tracks which part of a play is running. */
export class Parts {
  current = 0;
  readonly #parts: readonly PlayPart[];
  readonly #route: readonly Waypoint[];
  /** The index of the last waypoint, and the number of loops around it. */
  #position = -1;
  #loopDepth = 0;
  #isFlushing = false;
  /** The last ID that was reached at each depth of loops. */
  readonly #reached: string[] = [];

  constructor(play: Divided) {
    this.#parts = partsOf(play);
    this.#route = play.steps?.route ?? [];
  }

  get isDelegated(): boolean {
    return this.#parts[this.current]?.delegation !== undefined;
  }

  /** Moves on to a waypoint. Returns false if the host passes it more often than the conversion has expected. */
  reach(id: string, loopDepth = 0): boolean {
    const last = this.#route[this.#position];
    this.#reached[loopDepth] = id;
    if (this.isDelegated || (last?.isOpaque && loopDepth > this.#loopDepth)) return true;
    if (this.#isFlushing) {
      this.current = Math.max(this.current, last?.handlers?.[id] ?? 0);
      return true;
    }
    const index = this.#route.findIndex((waypoint, i) => i > this.#position && waypoint.id === id);
    if (index === -1) return !this.#route.some((waypoint) => waypoint.id === id);
    [this.#position, this.#loopDepth] = [index, loopDepth];
    this.current = Math.max(this.current, this.#route[index]?.part ?? 0);
    return true;
  }

  /** Starts an iteration of the loop that was reached last. Every host passes this, even if it skips the item. */
  reachItem(loopDepth: number): void {
    this.reach(`${this.#reached[loopDepth]} item`, loopDepth + 1);
  }

  flush(work: () => void): void {
    this.#isFlushing = true;
    try {
      work();
    } finally {
      this.#isFlushing = false;
    }
  }

  delegate(id: string, work: () => void): void {
    const index = this.#parts.findIndex(({ delegation }, i) => delegation?.id === id && i > this.current);
    if (index === -1 || this.isDelegated)
      throw new JinjaError('unsupported', `add ${id} to the play's \`delegations\`, once for each time that it runs`);
    this.current = index;
    work();
    this.current += this.#parts[index + 1]?.shares ? 2 : 1;
  }
}

const command = (like: Item, key: string, params: Item['params'], guard: Item['guard'] = {}): Item => ({
  kind: 'command',
  key: key.slice(-200),
  params,
  guard,
  at: like.at,
  notify: [],
  part: like.part,
});

/**
 * Returns a host's own items in the order of their parts. A resource can only be triggered by one of the same part, so a change that
 * a later part waits for is passed on through a file.
 */
export function relayed(items: readonly Item[], play: string): readonly Item[] {
  const partOf = new Map(items.map((item) => [idOf(item), item.part ?? 0]));
  const relays = new Map<
    string,
    { readonly source: string; readonly relay: Item; readonly marker: string; readonly follower: Item }
  >();
  const relinked = items.map((item) =>
    withIds(item, (source) => {
      if (partOf.get(source) === (item.part ?? 0)) return source;
      const key = `part ${item.part} of ${play} follows ${source}`;
      const marker = markerPath(play, key);
      const relay = command(item, key, relayParams(marker));
      relays.set(key, { source, relay, marker, follower: item });
      return idOf(relay);
    }),
  );
  const recorders = (item: Item): readonly Item[] =>
    [...relays.values()]
      .filter(({ source }) => source === idOf(item))
      .map(({ source, marker, follower }) => {
        const params = { argv: ['install', '-D', '-m', '600', '/dev/null', marker], onInterrupted: 'rerun' };
        return command(
          item,
          `trigger ${follower.key.slice(0, 80)} in part ${follower.part} after ${source.slice(-80)}`,
          params,
          { changed: [source] },
        );
      });
  const all = [
    ...[...relays.values()].map(({ relay }) => relay),
    ...relinked.flatMap((item) => [item, ...recorders(item)]),
  ];
  return all.toSorted((one, other) => (one.part ?? 0) - (other.part ?? 0));
}
