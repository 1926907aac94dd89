import { excludedBy, type RunEvent } from '@rolecall/protocol';
import * as fc from 'fast-check';
import { isSameHolder } from '../../store/runs/locks.ts';
import type { RunState } from '../state/state.ts';
import { type Chance, type Cluster, heldBy, jobRun, playTogether } from '../testing/job-simulation.ts';
import { numbers } from '../testing/random-site.ts';

const lock = fc.constantFrom('topology' as const, 'schema' as const, 'maintenance' as const);
const cluster: fc.Arbitrary<Cluster> = fc.record({
  members: fc.integer({ min: 1, max: 3 }),
  disturbed: fc.boolean(),
  jobs: fc.array(fc.uniqueArray(fc.tuple(fc.nat({ max: 2 }), lock), { maxLength: 3, selector: String }), {
    maxLength: 3,
  }),
});
const clusters = fc.array(cluster, { minLength: 1, maxLength: 3 });
const chance = fc
  .record({
    seed: numbers,
    done: fc.constantFrom(0, 0.3),
    fails: fc.constantFrom(0, 0.2),
    cut: fc.constantFrom(0, 0, 0.2),
    cancels: fc.constantFrom(0, 0, 0.02),
  })
  .map(({ seed, ...rest }): Chance => ({ ...rest, draw: () => seed.next().value }));

/** Two sites with identically named clusters, applied concurrently. */
const both = fc.tuple(clusters, clusters, chance);
const play = (
  [a, b, rates]: [readonly Cluster[], readonly Cluster[], Chance],
  observe: (runs: readonly RunState[], event: RunEvent) => void,
) => playTogether([jobRun('x', 'x', a), jobRun('y', 'y', b)], rates, observe);

describe('locks', () => {
  test('are never held twice, within a run or across concurrent runs', async () => {
    await fc.assert(
      fc.property(both, (drawn) => {
        play(drawn, (runs) => {
          const held = runs.flatMap(heldBy);
          for (const claim of held) {
            const excluded = excludedBy(claim.name);
            const others = held.filter((other) => excluded.includes(other.name) && !isSameHolder(other, claim));
            expect(others).toEqual([]);
          }
        });
      }),
      { numRuns: 60 },
    );
  });

  test('never prevent two concurrent runs from finishing', async () => {
    await fc.assert(
      fc.property(both, (drawn) => {
        const ends = play(drawn, () => {});
        expect(ends.flatMap((run) => run.instances.values().map(({ outcome }) => outcome))).not.toContain(null);
      }),
      { numRuns: 60 },
    );
  });

  test('retained from earlier attempts never prevent later runs from finishing', async () => {
    await fc.assert(
      fc.property(both, clusters, clusters, ([a, b, rates], laterA, laterB) => {
        const former = playTogether([jobRun('x-1', 'x', a), jobRun('y-1', 'y', b)], { ...rates, cut: 0.5 }, () => {});
        const ends = playTogether([...former, jobRun('x-2', 'x', laterA), jobRun('y-2', 'y', laterB)], rates, () => {});
        expect(ends.flatMap((run) => run.instances.values().map(({ outcome }) => outcome))).not.toContain(null);
      }),
      { numRuns: 100 },
    );
  });

  test('let each job be assigned once, and only after its predecessor', async () => {
    await fc.assert(
      fc.property(both, (drawn) => {
        const assigned: string[] = [];
        play(drawn, (runs, event) => {
          if (event.event !== 'assigned' || !event.assignment.endsWith('/job/1')) return;
          expect(assigned).not.toContain(event.assignment);
          assigned.push(event.assignment);
          const run = runs.find(({ created }) => event.assignment.startsWith(`${created?.run}/`));
          const before = run?.instances.get(event.instance)?.after.map((id) => run.instances.get(id)?.outcome);
          expect(before?.every((outcome) => outcome === 'ok' || outcome === 'changed')).toBe(true);
        });
      }),
      { numRuns: 60 },
    );
  });
});
