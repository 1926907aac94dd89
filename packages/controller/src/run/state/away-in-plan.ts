import type { HostName } from '@rolecall/protocol';
import type { Hub } from '../../contract/hub.ts';
import type { RunState } from './state.ts';

/** Returns a test for the hosts that were offline when a run was planned. Their last outputs count for the whole run. */
export const awayInPlan =
  ({ instances }: RunState, hub: Pick<Hub, 'isLinked'>) =>
  (host: HostName): boolean => {
    const there = instances.onHost(host);
    if (there.length === 0) return !hub.isLinked(host);
    return there.some(({ planned }) => planned?.outcome === 'unreachable');
  };
