import type { InstanceId, Outcome, RunEvent, RunEventOf } from '@rolecall/protocol';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import * as fc from 'fast-check';
import type { InstanceState } from '../state/instance-state.ts';
import { isUnstaged, isWorking } from '../state/instance-status.ts';
import { type RunState, stageOf } from '../state/state.ts';
import { drawing, SHARED, site, world } from '../testing/random-site.ts';
import { fold, graph, node, planned, play } from '../testing/simulation.ts';
import { waitReasons } from './gates/gates.ts';
import { outcomeOf } from './next.ts';
import { RoundIndex } from './round-index.ts';
import { sharedRestartReasons } from './tally.ts';
import { restartedTogether } from './together.ts';
import { upstreamOf } from './upstream.ts';

const states = (run: RunState) =>
  Object.fromEntries(run.instances.values().map((member) => [member.instance, member.outcome]));

const isForAll = (member: InstanceState): boolean => sharedRestartReasons(member).length > 0;

const UP: ReadonlySet<Outcome> = new Set<Outcome>(['ok', 'changed', 'removed', 'unreachable']);

describe('the scheduler', () => {
  test('terminates every run with an outcome for each instance', async () => {
    await fc.assert(
      fc.property(site, world, (start, w) => {
        const end = play(start, drawing(w), () => {});
        expect(Object.values(states(end))).not.toContain(null);
      }),
      { numRuns: 300 },
    );
  });

  test('never runs two instances on one host concurrently', async () => {
    await fc.assert(
      fc.property(site, world, (start, w) => {
        play(start, drawing(w), (state) => {
          const busy = state.instances
            .values()
            .filter(isWorking)
            .map(({ instance }) => partsOfInstance(instance).host);
          expect(new Set(busy).size).toBe(busy.length);
        });
      }),
      { numRuns: 300 },
    );
  });

  test('never takes down more than maxUnavailable members', async () => {
    await fc.assert(
      fc.property(site, world, (start, w) => {
        play(start, drawing(w), (state) => {
          for (const member of state.instances.values()) {
            const members = state.instances.ofUse(partsOfInstance(member.instance).use);
            if (members.some((other) => other.togetherOn !== undefined && (!other.formed || isForAll(other)))) continue;
            const down = members.filter(
              ({ disturbs, phase }) => disturbs && !['waiting', 'staging', 'ended'].includes(phase),
            );
            expect(down.length).toBeLessThanOrEqual(member.maxUnavailable);
          }
        });
      }),
      { numRuns: 300 },
    );
  });

  test('changes no member until all members are staged', async () => {
    await fc.assert(
      fc.property(site, world, (start, w) => {
        play(start, drawing(w), (state) => {
          for (const member of state.instances.values()) {
            const { use } = partsOfInstance(member.instance);
            if (member.assignment === null || stageOf(member.assignment) === 'stage' || !member.parts.includes('stage'))
              continue;
            expect(state.instances.ofUse(use).filter((other) => other.phase !== 'ended' && isUnstaged(other))).toEqual(
              [],
            );
          }
        });
      }),
      { numRuns: 300 },
    );
  });

  test('never starts an instance before its dependencies are up', async () => {
    await fc.assert(
      fc.property(site, world, (start, w) => {
        play(start, drawing(w), (state) => {
          for (const member of state.instances.values()) {
            if (member.phase === 'waiting' || member.phase === 'ended') continue;
            expect(upstreamOf(state, member).every(({ outcome }) => outcome !== null && UP.has(outcome))).toBe(true);
          }
        });
      }),
      { numRuns: 300 },
    );
  });
});

describe('a failure', () => {
  const failing = fold([
    graph(node('a@h1'), node('b@h2', { after: ['a@-' as InstanceId] }), node('c@h1')),
    planned('a@h1'),
    planned('b@h2'),
    planned('c@h1'),
  ]);
  test('skips only its dependents', () => {
    const end = play(failing, { failures: 1, cancels: 0, draw: () => 0 }, () => {});
    expect(states(end)).toEqual({ 'a@h1': 'failed', 'b@h2': 'skipped', 'c@h1': 'failed' });
    expect(outcomeOf(end)).toBe('failed');
  });

  test('stops the rollout of a formed cluster', () => {
    const start = fold([graph(node('r@h1'), node('r@h2', { position: 1 })), planned('r@h1'), planned('r@h2')]);
    const end = play(start, { failures: 1, cancels: 0, draw: () => 0 }, () => {});
    expect(states(end)).toEqual({ 'r@h1': 'failed', 'r@h2': 'skipped' });
    expect(end.instances.get('r@h2' as InstanceId)?.fault?.message).toContain('r@h1 failed');
  });
});

describe('members that change together', () => {
  const start = fold([
    graph(
      ...[1, 2, 3].map((n) =>
        node(`m@h${n}`, { position: n, maxUnavailable: 1_000_000, together: true, parts: ['stage'] }),
      ),
    ),
    ...[1, 2, 3].map((n) => planned(`m@h${n}`)),
  ]);

  test('are all staged first, then start concurrently', () => {
    const stages: string[] = [];
    play(start, { failures: 0, cancels: 0, draw: () => 0 }, (state) => {
      const now = state.instances.values().map(({ phase, staged }) => `${phase}${staged ? '+' : ''}`);
      stages.push(now.join(' '));
    });
    const begun = stages.findIndex((now) => now.includes('working'));
    expect(stages.slice(0, begun).at(-1)).toBe('waiting+ waiting+ waiting+');
    expect(stages.slice(begun)).toContain('working+ working+ working+');
  });

  test('are left unchanged if one fails to stage', () => {
    const end = play(start, { failures: 1, cancels: 0, draw: () => 0 }, () => {});
    expect(states(end)).toEqual({ 'm@h1': 'failed', 'm@h2': 'failed', 'm@h3': 'failed' });
    let fails = true;
    const once = play(
      start,
      {
        get failures() {
          const now = fails ? 1 : 0;
          fails = false;
          return now;
        },
        cancels: 0,
        draw: () => 0,
      },
      () => {},
    );
    expect(states(once)).toEqual({ 'm@h1': 'failed', 'm@h2': 'skipped', 'm@h3': 'skipped' });
    expect(once.instances.get('m@h2' as InstanceId)?.fault?.message).toBe(
      'm@h1 has status failed, and all members of m must change together',
    );
  });
});

const unreachable = (instance: string): RunEvent =>
  ({ event: 'ended', instance, outcome: 'unreachable', fault: null }) as unknown as RunEvent;

/** Returns a plan event that starts a stopped service. */
const started = (instance: string): RunEvent => {
  const event = planned(instance) as RunEventOf<'planned'>;
  const running = { how: 'value', property: 'running', from: false, to: true } as const;
  return { ...event, changes: event.changes.map((change) => ({ ...change, differences: [running] })) };
};

describe('members with togetherOn', () => {
  const members = (formed: boolean, causes: readonly (string | undefined)[]) =>
    fold([
      graph(...causes.map((_, n) => node(`m@h${n}`, { position: n, togetherOn: [SHARED], formed, parts: ['drain'] }))),
      ...causes.map((cause, n) => planned(`m@h${n}`, 'changed', true, cause)),
    ]);
  const phases = (start: RunState) => {
    const seen = new Set<string>();
    play(start, { failures: 0, cancels: 0, draw: () => 0 }, (state) => {
      seen.add(
        state.instances
          .values()
          .map(({ phase }) => phase)
          .join(' '),
      );
    });
    return [...seen];
  };

  test('roll one at a time, with drains, if no shared resource changes', () => {
    const seen = phases(members(true, [undefined, 'file:/etc/own']));
    expect(seen).toEqual(expect.arrayContaining(['draining waiting', 'working waiting', 'ended draining']));
    expect(seen.filter((now) => /^(draining|working) (draining|working)$/.test(now))).toEqual([]);
  });

  test.each<[string, boolean, readonly (string | undefined)[]]>([
    ['one restarts for a setting that all members must share', true, [undefined, SHARED]],
    ['their cluster is being bootstrapped', false, [undefined, undefined]],
  ])('start concurrently without draining if %s', (_, formed, causes) => {
    const seen = phases(members(formed, causes));
    expect(seen).toContain('working working');
    expect(seen.join()).not.toContain('draining');
  });

  test('start concurrently if none is running, even with one member offline', () => {
    const start = fold([
      graph(...[0, 1, 2].map((n) => node(`m@h${n}`, { position: n, togetherOn: [SHARED] }))),
      ...[0, 1].map((n) => started(`m@h${n}`)),
      planned('m@h2', 'unreachable'),
      unreachable('m@h2'),
    ]);
    const end = play(start, { failures: 0, cancels: 0, draw: () => 0 }, () => {});
    expect(states(end)).toEqual({ 'm@h0': 'changed', 'm@h1': 'changed', 'm@h2': 'unreachable' });
  });

  test('are skipped if one is offline, and the plan notes the simultaneous restart', () => {
    const start = fold([
      graph(...[0, 1].map((n) => node(`m@h${n}`, { position: n, togetherOn: [SHARED] }))),
      planned('m@h0', 'changed', false, SHARED),
      planned('m@h1', 'unreachable'),
      unreachable('m@h1'),
    ]);
    const end = play(start, { failures: 0, cancels: 0, draw: () => 0 }, () => {});
    expect(end.instances.get('m@h0' as InstanceId)).toMatchObject({
      outcome: 'skipped',
      fault: { code: 'not_together' },
    });
    expect(restartedTogether(start, ['m' as never])).toMatchObject([
      { about: 'm', note: expect.stringContaining(SHARED) },
    ]);
    expect(restartedTogether(members(true, [undefined]), ['m' as never])).toEqual([]);
  });
});

describe('wait reasons', () => {
  const start = fold([
    graph(node('r@h1'), node('r@h2', { position: 1 }), node('s@h1'), node('t@h2', { after: ['r@-' as InstanceId] })),
    planned('r@h1'),
    planned('r@h2'),
    planned('s@h1'),
    planned('t@h2'),
    {
      event: 'assigned',
      instance: 'r@h1' as InstanceId,
      assignment: '20260101-000000-abcde/r@h1/converge/1' as never,
      catalog: 'a'.repeat(64) as never,
    },
  ]);
  const why = (id: string) =>
    waitReasons(start.instances.get(id as InstanceId) ?? raise(), new RoundIndex(start)).map(({ gate }) => gate);

  test.each([
    ['r@h2', ['order']],
    ['s@h1', ['host']],
    ['t@h2', ['needs']],
  ])('names the gate that blocks %s', (id, gates) => {
    expect(why(id)).toEqual(gates);
  });
});

function raise(): never {
  throw new Error('no such instance');
}
