import { ALL_AT_ONCE, type InstanceId, type RunEvent, type Sha256, type UseName } from '@rolecall/protocol';
import * as fc from 'fast-check';
import type { RunState } from '../state/state.ts';
import { drawing, world } from '../testing/random-site.ts';
import { fold, graph, node, planned, play } from '../testing/simulation.ts';

const HOSTS = ['h0', 'h1', 'h2', 'h3'];
const LIMITS = { one: 1, two: 2 } as const;
const CLUSTERS = ['one', 'two'] as const;
const USES = ['base', 'one', 'two', 'tuning'] as const;

/** Two clusters with opposite orders and two plain roles share all hosts. Any of them may interrupt the clusters. */
const runs = fc
  .array(fc.record({ stops: fc.subarray([...CLUSTERS]), isAfterPrevious: fc.boolean() }), {
    minLength: 4,
    maxLength: 4,
  })
  .map((choices) => {
    const positionIn = (use: string, index: number) => (use === 'two' ? HOSTS.length - index : index);
    const events: RunEvent[] = [];
    const nodes = USES.flatMap((use, rank) =>
      HOSTS.map((host, index) => {
        const instance = `${use}@${host}` as InstanceId;
        const clusters = (choices[rank]?.stops ?? [])
          .filter((other) => other !== use)
          .map((other) => ({
            site: '',
            use: other as UseName,
            maxUnavailable: LIMITS[other],
            position: positionIn(other, index),
          }));
        events.push(planned(instance), { event: 'interrupts', instance, reboots: false, clusters });
        return node(instance, {
          after: rank > 0 && choices[rank]?.isAfterPrevious ? [`${USES[rank - 1]}@-` as InstanceId] : [],
          applied: 'b'.repeat(64) as Sha256,
          position: positionIn(use, index),
          maxUnavailable: use === 'one' || use === 'two' ? LIMITS[use] : ALL_AT_ONCE,
          parts: ['probe'],
        });
      }),
    );
    return fold([graph(...nodes), ...events]);
  });

function expectWithinLimits({ instances }: RunState): void {
  const down = instances
    .values()
    .filter(({ attempts, outcome }) => attempts > 0 && (outcome === null || outcome === 'failed'));
  for (const cluster of CLUSTERS) {
    const affecting = down.filter(
      ({ use, interrupts }) => use === cluster || interrupts.some((other) => other.use === cluster),
    );
    expect(new Set(affecting.map(({ host }) => host)).size).toBeLessThanOrEqual(LIMITS[cluster]);
  }
}

test('no mix of roles exceeds the limit of a cluster, and every run ends without a deadlock', async () => {
  await fc.assert(
    fc.property(runs, world, (run, inputs) => {
      const { instances } = play(run, drawing(inputs), expectWithinLimits);
      expect(instances.values().filter(({ phase, fault }) => phase !== 'ended' || fault?.code === 'deadlock')).toEqual(
        [],
      );
    }),
  );
});
