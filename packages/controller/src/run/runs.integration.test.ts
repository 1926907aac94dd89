import type { HostName, RunEvent } from '@rolecall/protocol';
import { commit, decideWrites } from '../store/core/commit.ts';
import { bedForEach } from '../testing/bed.ts';
import { all, contentOf, openController, outcomes, until } from '../testing/controller.ts';
import { createApply, planFor } from './prepare/start.ts';

const bed = bedForEach();

const agent = (host: string) => bed.agent(host);
const apply = async (): Promise<readonly RunEvent[]> =>
  bed.controller.finished(await bed.controller.apply(await bed.controller.plan()));
const EVERYTHING = ['store@a', 'store@b', 'store@c', 'web@a', 'web@d', 'lone@d'];
const allEnded = (outcome: string) => Object.fromEntries(EVERYTHING.map((id) => [id, outcome]));

describe('a run', () => {
  test('reports the differences on every host in a plan, without changing anything', async () => {
    const events = await bed.controller.finished(await bed.controller.plan());
    expect(all(events, 'planned').map(({ instance, outcome }) => [instance, outcome])).toEqual(
      expect.arrayContaining(EVERYTHING.map((id) => [id, 'changed'])),
    );
    expect(events.at(-1)).toMatchObject({ event: 'finished', outcome: 'changed', fault: null });
    expect([...bed.agents.values()].flatMap(({ executed }) => executed)).toEqual([]);
  });

  test('applies a plan in order, probes what changed, and records every event', async () => {
    const events = await apply();
    expect(outcomes(events)).toEqual(allEnded('changed'));
    expect(events.at(-1)).toEqual({ event: 'finished', outcome: 'changed', fault: null });
    // The site declares no unit for its service.
    expect(all(events, 'noted')[0]?.note).toContain('the service store does not exist');
    const opening = ['created', 'decided', 'graph', ...EVERYTHING.map(() => 'planned'), 'noted', 'assigned'];
    expect(events.slice(0, opening.length).map(({ event }) => event)).toEqual(opening);
    const last = events.flatMap((entry) => ('instance' in entry && entry.instance === 'store@a' ? [entry.event] : []));
    expect([...new Set(last)]).toEqual(['planned', 'assigned', 'reported', 'probed', 'ended']);
    expect(all(events, 'probed').map(({ instance, probe }) => `${instance} ${probe}`)).toEqual([
      'store@b probe',
      'store@c probe',
      'store@a probe',
      'store@a clusterProbe',
    ]);
    const order = all(events, 'ended').map(({ instance }) => instance as string);
    expect(order.filter((id) => id.startsWith('store'))).toEqual(['store@b', 'store@c', 'store@a']);
    expect(order.indexOf('web@a')).toBeGreaterThan(order.indexOf('store@a'));
    expect(all(events, 'gave')).toContainEqual({
      event: 'gave',
      use: 'store',
      host: 'b',
      job: null,
      output: { address: '10.0.0.2' },
    });
  });

  test('does not contact hosts again if the plan has no changes', async () => {
    await apply();
    const plan = await bed.controller.plan();
    const counts = [bed.controller.hub.plans.length, bed.controller.hub.sent.length];
    const events = await bed.controller.finished(await bed.controller.apply(plan));
    expect(events.at(-1)).toMatchObject({ outcome: 'ok' });
    expect(outcomes(events)).toEqual(allEnded('ok'));
    expect([bed.controller.hub.plans.length, bed.controller.hub.sent.length]).toEqual(counts);
  });

  test('drains a running member before changing it, and undrains it afterwards', async () => {
    await apply();
    // Only the running service differs, so it is restarted and therefore drained.
    const services = all(await bed.controller.finished(await replan()), 'planned');
    expect(services.filter(({ drains }) => drains).map(({ instance }) => instance)).toHaveLength(3);
    const events = await bed.controller.finished(await bed.controller.apply(await replan()));
    const stages = all(events, 'assigned').map(({ assignment }) => assignment.split('/').slice(1, 3).join(' '));
    expect(stages.filter((stage) => stage.startsWith('store@b'))).toEqual([
      'store@b drain',
      'store@b converge',
      'store@b undrain',
    ]);
    // c has no undrain step, but still ends with its output like the others.
    expect(stages).not.toContain('store@c undrain');
    expect(all(events, 'gave').map(({ host }) => host)).toEqual(['b', 'c', 'a']);
    expect(outcomes(events)['store@c']).toBe('changed');
  });

  const replan = () => {
    for (const fake of bed.agents.values()) fake.alter('service:store');
    return bed.controller.plan();
  };

  test('is rejected while another run is changing the site, and names its operator', async () => {
    const [first, second] = [await bed.controller.plan(), await bed.controller.plan()];
    const running = await bed.controller.apply(first);
    await expect(bed.controller.apply(second)).rejects.toMatchObject({
      code: 'site_busy',
      message: expect.stringContaining(`ann is currently applying fleet in run ${running}`),
    });
    await bed.controller.finished(running);
  });

  test("is rejected while another site's run is changing one of its hosts", async () => {
    const bundle = await bed.controller.services.blobs.put(await contentOf('sharing'));
    const other = await planFor(bed.controller.services, {
      mode: 'apply',
      intent: { is: 'converge' },
      bundle,
      limit: null,
      plan: await bed.controller.plan({ bundle }),
      resumes: null,
      expects: null,
      simulate: false,
    });
    const running = await bed.controller.apply(await bed.controller.plan());
    await expect(async () => createApply(bed.controller.services, other, { operator: 'bob' })).rejects.toThrow(
      /ann is currently changing . in run/,
    );
    await bed.controller.finished(running);
    expect(await createApply(bed.controller.services, other, { operator: 'bob' })).not.toBe(running);
  });

  test('fails if a decision has changed since the plan', async () => {
    const plan = await bed.controller.plan();
    agent('b').behaviour.answer = ({ ask }) => ({ is: 'value', value: ask === 'file' ? { content: 'b' } : {} });
    const events = await bed.controller.finished(await bed.controller.apply(plan));
    expect(events.at(-1)).toMatchObject({ outcome: 'failed', fault: { code: 'moved' } });
    expect([...bed.agents.values()].flatMap(({ executed }) => executed)).toEqual([]);
  });

  test('streams every event to a slow consumer', async () => {
    const run = await bed.controller.apply(await bed.controller.plan());
    let last: string | undefined;
    for await (const { body } of (await bed.controller.runs.logOf(run)).events(0, true, AbortSignal.timeout(120_000))) {
      // Let the whole run finish while the consumer is still handling this event.
      if (last === 'graph') await bed.controller.finished(run);
      last = body.event;
    }
    expect(last).toBe('finished');
  });
});

describe('a report', () => {
  test("is rejected if it concerns another host's instance", async () => {
    const release = agent('b').hold();
    const run = await bed.controller.apply(await bed.controller.plan());
    const phase = async (id: string) => (await bed.controller.runs.logOf(run)).state.instances.get(id as never)?.phase;
    await until(
      async () => (await phase('store@b')) === 'working' && (await phase('lone@d')) === 'ended',
      'work for b',
    );
    const assignment = bed.controller.hub.sent.flatMap(({ host, message }) =>
      host === 'b' && message.type === 'apply' ? [message.assignment] : [],
    )[0] as never;
    const counts = { ok: 0, changed: 0, removed: 0, failed: 0, skipped: 0 };
    agent('d').report({ report: 'finished', assignment, outcome: 'ok', counts, disturbed: false });
    await until(() => bed.controller.hub.refused.length > 0, 'a refusal');
    expect(bed.controller.hub.refused[0]).toMatch(/^d: /);
    await expect(async () =>
      bed.controller.runs.report('d' as HostName, { report: 'accepted', assignment }),
    ).rejects.toThrow(/d sent a report for store@b/);
    expect(await phase('store@b')).toBe('working');
    agent('d').forget();
    await bed.controller.hub.link('d' as HostName);
    release();
    expect(outcomes(await bed.controller.finished(run))).toEqual(allEnded('changed'));
  });

  test('counts only once if it is duplicated', async () => {
    const original = agent('b').report.bind(agent('b'));
    agent('b').report = (body) => {
      original(body);
      if (body.report === 'finished') for (let i = 0; i < 3; i++) original(body);
    };
    const events = await apply();
    const finished = all(events, 'reported').flatMap(({ report }) =>
      report.report === 'finished' ? [report.assignment] : [],
    );
    expect(new Set(finished).size).toBe(finished.length);
    expect(outcomes(events)).toEqual(allEnded('changed'));
  });

  test('leaves the run state unchanged if it cannot be stored', async () => {
    const release = agent('b').hold();
    const run = await bed.controller.apply(await bed.controller.plan());
    const state = async () => (await bed.controller.runs.logOf(run)).state.instances.get('store@b' as never);
    await until(async () => (await state())?.assignment != null, 'work for b');
    const counts = { ok: 0, changed: 0, removed: 0, failed: 0, skipped: 0 };
    const assignment = (await state())?.assignment as never;
    const report = { report: 'finished', assignment, outcome: 'failed', counts, disturbed: false } as const;
    const failing = decideWrites(() => Promise.reject(new Error('the disk is full')));
    await expect(
      commit(bed.controller.database, ...bed.controller.runs.report('b' as HostName, report), failing),
    ).rejects.toThrow('the disk is full');
    expect((await state())?.phase).toBe('working');
    release();
    expect(outcomes(await bed.controller.finished(run))).toEqual(allEnded('changed'));
  });
});

describe('stopping the controller', () => {
  test.each([0, 20, 60, 150])(
    '%d ms into an apply waits for no host, and the next controller finishes the run',
    async (ms) => {
      const file = bed.world.fresh();
      // The test would time out if stopping waited for any of these.
      const pace = { patience: { othersMs: 3_600_000, lastMs: 3_600_000 }, proofMs: 3_600_000, momentMs: 3_600_000 };
      const first = await openController(bed.world, file, bed.agents, { pace });
      const run = await first.apply(await first.plan());
      const release = agent('b').hold();
      await new Promise((resolve) => setTimeout(resolve, ms));
      await first.close();
      release();
      const second = await openController(bed.world, file, bed.agents);
      expect(outcomes(await second.finished(run))).toEqual(allEnded('changed'));
      await second.close();
    },
  );
});
