import type { InstanceId, RunEvent } from '@rolecall/protocol';
import * as fc from 'fast-check';
import { holdersIn } from './schedule/locks.ts';
import type { InstanceState } from './state/instance-state.ts';
import type { RunState } from './state/state.ts';
import { playTogether } from './testing/job-simulation.ts';
import { numbers } from './testing/random-site.ts';
import { fold, graph, node } from './testing/simulation.ts';

const HOLDER = 'db.replace@b' as InstanceId;
const source = { file: 's', line: 1, column: 1 };

/** Returns the initial state of a recipe run with `steps` regular steps and `last` finally steps. */
function recipeRun(steps: number, last: number): RunState {
  const ids = Array.from({ length: steps + last }, (_, i) => `db.replace-${i}@-` as InstanceId);
  const nodes = ids.map((id, i) =>
    node(id, {
      after: i < steps ? ids.slice(Math.max(0, i - 1), i) : ids.slice(0, i),
      locks: [{ of: 'cluster', cluster: 'db' as never, lock: 'topology' }],
      job: {
        ...{ name: `replace-${i}` as never, use: 'db' as never, form: 'step', hosts: ['a'] as never },
        ...{ key: 'a-ticket', asks: i % 2 === 0, gives: false, source },
      },
      step: {
        ...{ does: 'run', number: i + 1, title: 'it', noReturn: null, always: i >= steps, holder: HOLDER },
        ...{ limitMs: 1_000, keeps: null },
      },
    }),
  );
  const created = { event: 'created', run: 'r-1', site: 's', mode: 'apply', term: 1, limit: null };
  return fold([created as unknown as RunEvent, graph(...nodes)]);
}

const begun = ({ attempts }: InstanceState): boolean => attempts > 0;
const chance = fc.record({
  drawn: numbers,
  done: fc.constantFrom(0, 0.3),
  fails: fc.constantFrom(0, 0.2, 0.5),
  cut: fc.constantFrom(0, 0.2),
});

test('runs steps in order, always runs the finally steps, and holds the lock throughout', async () => {
  await fc.assert(
    fc.property(
      fc.integer({ min: 1, max: 6 }),
      fc.integer({ min: 0, max: 2 }),
      chance,
      (steps, last, { drawn, ...rates }) => {
        const draw = () => drawn.next().value;
        const [ended] = playTogether([recipeRun(steps, last)], { ...rates, draw }, ([run]) => {
          if (run === undefined) return;
          const all = run.instances.values();
          for (const [i, step] of all.slice(1, steps).entries()) {
            if (step.phase !== 'waiting' && step.outcome !== 'skipped')
              expect(['ok', 'changed']).toContain(all[i]?.outcome);
          }
          const underWay = all.some(({ phase }) => phase !== 'waiting') && all.some(({ phase }) => phase !== 'ended');
          if (underWay) expect([...holdersIn(run)]).toEqual([HOLDER]);
        });
        const all = ended?.instances.values() ?? [];
        const touched = all.slice(0, steps).some(begun);
        for (const step of all.slice(steps)) expect(step.outcome === 'skipped').toBe(!touched);
      },
    ),
    { numRuns: 200 },
  );
});
