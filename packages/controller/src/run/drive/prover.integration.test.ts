import type { Ask, HostName, InstanceId, RunEventOf } from '@rolecall/protocol';
import { clusterRecord } from '../../store/applied/cluster-records.ts';
import {
  all,
  makeAgents,
  makeWorld,
  openController,
  outcomes,
  PACE,
  type TestController,
  type World,
} from '../../testing/controller.ts';
import type { FakeAgent } from '../../testing/fake-agent.ts';
import { type Probe, waitUntilHealthy } from './prover.ts';

const [first, second] = ['store@a', 'store@b'] as InstanceId[] as [InstanceId, InstanceId];
const own = { instance: first, own: true, clusterOf: [] };
const reportingTo = (reported: unknown[], abort = new AbortController().signal) => ({
  tell: async (event: unknown) => void reported.push(event),
  isAway: () => false,
  abort,
});

/** Returns a probe that fails with each of these reasons in turn, and then passes. */
const failing = (...reasons: string[]): Probe => {
  const left = [...reasons];
  return async () => {
    const why = left.shift();
    return { holds: why === undefined, why: why ?? '' };
  };
};

describe('waitUntilHealthy', () => {
  test('polls until the probe passes, reporting each new reason once', async () => {
    const reported: RunEventOf<'probed'>[] = [];
    const why = await waitUntilHealthy(own, failing('no port', 'no port', 'loading'), reportingTo(reported));
    expect(why).toBeUndefined();
    expect(reported.map(({ holds, why }) => [holds, why])).toEqual([
      [false, 'no port'],
      [false, 'loading'],
      [true, ''],
    ]);
  });

  test('reports the warnings of a passing probe', async () => {
    const reported: RunEventOf<'probed'>[] = [];
    const probe: Probe = async (member) => ({ holds: true, why: `${member} misses something` });
    expect(
      await waitUntilHealthy({ ...own, clusterOf: [first, second] }, probe, reportingTo(reported)),
    ).toBeUndefined();
    expect(reported.map(({ probe, holds, why }) => [probe, holds, why])).toEqual([
      ['probe', true, 'store@a misses something [code: role_warning]'],
      [
        'clusterProbe',
        true,
        'store@a misses something [code: role_warning]\nstore@b: store@b misses something [code: role_warning]',
      ],
    ]);
  });

  test('deduplicates identical warnings from several members', async () => {
    const reported: RunEventOf<'probed'>[] = [];
    const probe: Probe = async () => ({ holds: true, why: 'the disk is full' });
    await waitUntilHealthy({ instance: first, own: false, clusterOf: [first, second] }, probe, reportingTo(reported));
    expect(reported.map(({ why }) => why)).toEqual(['the disk is full [code: role_warning]']);
  });

  test('returns the last failure on timeout', async () => {
    let rounds = 0;
    const probe: Probe = async () => ({ holds: false, why: `no port ${++rounds}` });
    expect(await waitUntilHealthy(own, probe, { ...reportingTo([]), limitMs: 300 })).toBe(`no port ${rounds}`);
    // The first two pauses alone exceed the timeout.
    expect(rounds).toBeLessThanOrEqual(3);
  });

  test('resets the timeout on progress, but not on repeated restarts', async () => {
    const reported: RunEventOf<'probed'>[] = [];
    let round = 0;
    const copying: Probe = async () =>
      ++round > 4 ? { holds: true, why: '' } : { holds: false, why: `copies: ${round} of 4`, done: round };
    expect(await waitUntilHealthy(own, copying, { ...reportingTo(reported), limitMs: 600 })).toBeUndefined();
    expect(reported.map(({ why }) => why)).toEqual(['copies: 1 of 4', '']);
    round = 0;
    const again: Probe = async () => ({ holds: false, why: 'copies', done: ++round % 3 });
    expect(await waitUntilHealthy(own, again, { ...reportingTo([]), limitMs: 300 })).toBe('copies');
  });

  test.each([
    ['sets a timeout', { ...own, limitMs: 60_000 }, undefined],
    ['reports progress', own, 1],
  ])('keeps retrying a rejected request if the role %s', async (_, proof, done) => {
    let rounds = 0;
    const probe: Probe = async () => ({ holds: ++rounds > 2, why: '', done, lastingStatus: 404 });
    expect(await waitUntilHealthy(proof, probe, { ...reportingTo([]), rejectionMs: 0 })).toBeUndefined();
  });

  test('does not count the time that the host is offline', async () => {
    let rounds = 0;
    const probe: Probe = async () => ({ holds: ++rounds > 2, why: 'a is away' });
    expect(
      await waitUntilHealthy(own, probe, { ...reportingTo([]), isAway: () => rounds < 3, limitMs: 100 }),
    ).toBeUndefined();
  });

  test('probes the cluster after the instance itself, and names the failing member', async () => {
    const probed: string[] = [];
    const probe: Probe = async (instance, which) => {
      probed.push(`${instance} ${which}`);
      return { holds: instance === first, why: 'no primary' };
    };
    const proof = { instance: first, own: true, clusterOf: [first, second] };
    expect(await waitUntilHealthy(proof, probe, { ...reportingTo([]), limitMs: 0 })).toBe('store@b: no primary');
    expect(probed).toEqual(['store@a probe', 'store@a clusterProbe', 'store@b clusterProbe']);
  });

  test('stops promptly and silently when aborted', async () => {
    const stop = new AbortController();
    const reported: unknown[] = [];
    const proof = waitUntilHealthy(
      own,
      async () => ({ holds: false, why: 'no port' }),
      reportingTo(reported, stop.signal),
    );
    await new Promise((resolve) => setTimeout(resolve, 50));
    stop.abort();
    // Timers fire in order, however slow the machine is.
    const tooLate = new Promise((resolve) => setTimeout(resolve, 1_000, 'too late').unref());
    expect(await Promise.race([proof, tooLate])).toBeUndefined();
    expect(reported).toHaveLength(1);
  });
});

describe('cluster health checks', () => {
  let world: World;
  let agents: ReadonlyMap<HostName, FakeAgent>;
  let controller: TestController;
  /** Hosts that received the cluster probe. */
  let probed: HostName[];
  let isHealthy: boolean;

  beforeAll(async () => {
    world = await makeWorld();
  });
  afterAll(() => world?.close());
  beforeEach(async () => {
    agents = makeAgents();
    probed = [];
    isHealthy = true;
    for (const { host, behaviour } of agents.values()) {
      behaviour.answer = (ask: Ask) => {
        if (ask.ask !== 'tcp' || ask.port !== 2) return { is: 'value', value: {} };
        probed.push(host);
        return isHealthy ? { is: 'value', value: { connectMs: 1 } } : { is: 'absent', reason: 'nobody else is here' };
      };
    }
    controller = await openController(world, world.fresh(), agents, { pace: { ...PACE, proofMs: 300 } });
  });
  afterEach(() => controller?.close());

  const formed = async () => (await clusterRecord(controller.database, 'fleet', 'store'))?.formed;
  const applied = async (more = {}) => controller.finished(await controller.apply(await controller.plan(more)));

  test('probes all members of a new cluster after the last one, and records it as formed', async () => {
    const events = await applied();
    expect(probed.toSorted()).toEqual(['a', 'b', 'c']);
    expect(all(events, 'probed').filter(({ probe }) => probe === 'clusterProbe')).toMatchObject([
      { instance: 'store@a', holds: true },
    ]);
    expect(await formed()).toBe(true);
  });

  test('probes a formed cluster from each restarted member', async () => {
    await applied();
    probed.length = 0;
    agents.get('b' as HostName)?.alter('service:store');
    await applied();
    // The final health check then probes every member again.
    expect([probed[0], probed.slice(1).sort()]).toEqual(['b', ['a', 'b', 'c']]);
  });

  test('fails the last member of a cluster that does not form, and leaves it unformed', async () => {
    isHealthy = false;
    const events = await applied();
    expect(outcomes(events)).toMatchObject({ 'store@b': 'changed', 'store@a': 'failed', 'web@d': 'skipped' });
    const { fault } = all(events, 'ended').find(({ instance }) => instance === 'store@a') ?? { fault: null };
    expect(fault).toMatchObject({ code: 'not_up', message: expect.stringContaining('nobody else is here') });
    expect(await formed()).toBe(false);
  });

  test('does not mark a cluster as formed until a run covers all of its members', async () => {
    for (const limit of ['a', 'b', 'c']) await applied({ limit });
    expect([probed, await formed()]).toEqual([[], false]);
    const events = await applied();
    expect(outcomes(events)).toMatchObject({ 'store@a': 'ok', 'store@b': 'ok', 'store@c': 'ok' });
    expect([probed.toSorted(), await formed()]).toEqual([['a', 'b', 'c'], true]);
  });

  test('includes previously finished members when a run is resumed', async () => {
    isHealthy = false;
    const failed = await controller.apply(await controller.plan());
    await controller.finished(failed);
    isHealthy = true;
    probed.length = 0;
    const events = await applied({ resumes: failed });
    expect(Object.keys(outcomes(events)).sort()).toEqual(['store@a', 'web@a', 'web@d']);
    expect([probed.toSorted(), await formed()]).toEqual([['a', 'b', 'c'], true]);
  });
});
