import { partsOfInstance } from '@rolecall/protocol/id-parts';
import * as fc from 'fast-check';
import { isDown, isUnstaged } from './state/instance-status.ts';
import { playWithDisconnects } from './testing/disconnect-simulation.ts';
import { drawing, site, world } from './testing/random-site.ts';

/** Covers hosts that rarely disconnect, that reconnect quickly, and that never return. */
const churn = fc.record({ leaves: fc.constantFrom(0.01, 0.05, 0.2), returns: fc.constantFrom(0, 0.05, 0.5) });

describe('a run whose hosts disconnect and reconnect', () => {
  test('terminates with an outcome for every instance', async () => {
    await fc.assert(
      fc.property(site, world, churn, (start, w, l) => {
        const end = playWithDisconnects(start, { ...drawing(w), ...l }, () => {});
        expect(end.instances.values().map(({ outcome }) => outcome)).not.toContain(null);
      }),
      { numRuns: 300 },
    );
  });

  test('never takes a member down while maxUnavailable others are down or offline', async () => {
    await fc.assert(
      fc.property(site, world, churn, (start, w, l) => {
        playWithDisconnects(start, { ...drawing(w), ...l }, (state, away, move) => {
          const node = state.instances.get(move.instance);
          if (move.do !== 'assign' || node?.phase !== 'waiting' || !node.disturbs || isUnstaged(node)) return;
          const others = state.instances.ofUse(partsOfInstance(node.instance).use).filter((other) => other !== node);
          if (node.together === true || node.togetherOn !== undefined) return;
          const missing = others.filter(
            (other) => isDown(other) || (other.formed && !other.gone && away.has(other.host)),
          );
          expect(missing.length).toBeLessThan(node.maxUnavailable);
        });
      }),
      { numRuns: 300 },
    );
  });
});
