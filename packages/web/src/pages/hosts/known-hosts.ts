import type { FollowedHosts, HostWithValues } from '@rolecall/protocol';

/** The hosts that match the query. Mutated in place, with `turn` as a version counter. */
export interface KnownHosts {
  readonly hosts: Map<string, HostWithValues>;
  /** Hosts for which the query cannot be evaluated. */
  readonly unknown: Set<string>;
  /** Hosts seen since the current snapshot began. */
  told: Set<string>;
  /** The facts that the query mentions. */
  mentioned: readonly string[];
  isWhole: boolean;
  turn: number;
}

export const emptyKnownHosts = (): KnownHosts => ({
  hosts: new Map(),
  unknown: new Set(),
  told: new Set(),
  mentioned: [],
  isWhole: false,
  turn: 0,
});

/**
 * Applies a stream chunk. A reconnect restarts the snapshot. Existing hosts stay visible until it is complete, and are
 * then removed if it did not include them.
 */
export function foldHosts(known: KnownHosts, chunk: FollowedHosts): KnownHosts {
  known.turn++;
  switch (chunk.is) {
    case 'begins':
      known.told = new Set();
      known.mentioned = chunk.mentioned ?? [];
      break;
    case 'fit':
      for (const host of chunk.hosts) {
        known.hosts.set(host.name, host);
        known.unknown.delete(host.name);
        known.told.add(host.name);
      }
      break;
    case 'left':
      for (const name of chunk.hosts) forget(known, name);
      break;
    case 'unknown':
      for (const name of chunk.hosts) {
        known.hosts.delete(name);
        known.unknown.add(name);
        known.told.add(name);
      }
      break;
    case 'whole':
      for (const name of [...known.hosts.keys(), ...known.unknown]) if (!known.told.has(name)) forget(known, name);
      known.isWhole = true;
  }
  return known;
}

function forget(known: KnownHosts, name: string): void {
  known.hosts.delete(name);
  known.unknown.delete(name);
}
