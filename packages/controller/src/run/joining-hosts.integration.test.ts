import type { Answer, Ask, Facts, HostName, Input, PreflightCheck, RunId, Sha256 } from '@rolecall/protocol';
import { commit } from '../store/core/commit.ts';
import { putFacts } from '../store/facts/facts.ts';
import { eventsOf } from '../store/runs/runs.ts';
import { updateHosts } from '../store/testing/for-tests.ts';
import {
  all,
  contentOf,
  HOSTS,
  makeAgents,
  makeWorld,
  openController,
  outcomes,
  type TestController,
  type World,
} from '../testing/controller.ts';
import type { FakeAgent } from '../testing/fake-agent.ts';

type Intent = Input<'runs.start'>['intent'];

let world: World;
let content: Uint8Array;
let agents: ReadonlyMap<HostName, FakeAgent>;
let controller: TestController;
/** Overrides the answers that a healthy host would give. */
let override: (host: string, ask: Ask) => Answer | undefined;

const value = (is: unknown): Answer => ({ is: 'value', value: is as never });
const refused: Answer = { is: 'absent', reason: 'nothing listens' };

function healthyAnswer(ask: Ask): Answer {
  switch (ask.ask) {
    case 'ports':
      return value([]);
    case 'clock':
      return value(Date.now());
    case 'listen':
      return value(true);
    default:
      return value({ connectMs: 1 });
  }
}

/** Stores facts for a host with 4 CPUs and 4 GB of memory, with optional overrides. */
async function setFacts(host: string, overrides: object = {}): Promise<void> {
  const facts = {
    hostname: host,
    cpu: { model: 'x', count: 4, sockets: 1, flags: [] },
    mem: { total: 4e9, swap: 0, hugepages: 'never' },
    mounts: [{ path: '/', device: '/dev/vda', type: 'ext4', options: '', size: 1e11 }],
    net: { unknown: 'not in this test' },
    time: { zone: 'UTC', synchronised: true, service: 'chronyd' },
    ...overrides,
  };
  const hash = `${host}${Object.keys(overrides).length}`.padEnd(64, '0') as Sha256;
  await commit(controller.database, putFacts(host as HostName, hash, facts as unknown as Facts));
}

beforeAll(async () => {
  world = await makeWorld();
  content = await contentOf('joining-hosts');
});
afterAll(() => world?.close());
beforeEach(async () => {
  agents = makeAgents();
  override = () => undefined;
  for (const [host, agent] of agents) agent.behaviour.answer = (ask) => override(host, ask) ?? healthyAnswer(ask);
  controller = await openController(world, world.fresh(), agents);
  for (const host of HOSTS) await setFacts(host);
  await controller.finished(await controller.apply(await controller.plan({ bundle: await bundle() })));
});
afterEach(() => controller?.close());

const bundle = async () => controller.services.blobs.put(content);
const replacing = (host: string): Intent =>
  ({ is: 'recipe', recipe: 'replace', use: 'db', host, to: 'd', given: {}, ticket: null, former: 'none' }) as Intent;
const planned = async (host = 'b', skips: PreflightCheck[] = []): Promise<RunId> =>
  controller.plan({ bundle: await bundle(), intent: replacing(host), skips });
const notesOf = async (run: RunId): Promise<string[]> =>
  all(
    (await eventsOf(controller.database, run)).map(({ body }) => body),
    'noted',
  ).map(({ note }) => note);
const lowMemory = { mem: { total: 1e9, swap: 0, hugepages: 'never' } };

describe('preflight of a host that a recipe adds', () => {
  test('reports nothing for a healthy host', async () => {
    const plan = await planned();
    expect(await notesOf(plan)).toEqual([expect.stringContaining('assign db to a, c, d in the site')]);
    const events = await controller.finished(await controller.apply(plan));
    expect(outcomes(events)).toMatchObject({ 'db@d': 'changed' });
  });

  test.each<[string, string, string, () => unknown]>([
    [
      'too little memory',
      'memory_short',
      'd: memory: 1 GB; expected: 2 GB for db',
      async () => setFacts('d', lowMemory),
    ],
    [
      'too few processors',
      'cpus_short',
      'db on d: processors: 1; expected: 2 for db',
      async () => setFacts('d', { cpu: { model: 'x', count: 1, sockets: 1, flags: [] } }),
    ],
    [
      'a port that is in use',
      'port_taken',
      'db on d: port 7000/tcp: in use by other.service; expected: free for db',
      () => {
        override = (host, { ask }) =>
          host === 'd' && ask === 'ports'
            ? value([{ transport: 'tcp', port: 7_000, unit: 'other.service' }])
            : undefined;
      },
    ],
    [
      'a blocked inbound connection',
      'not_reached',
      'db on a: a → d 7000/tcp: connection rejected in transit; expected: open for db',
      () => {
        override = (host, { ask }) => (host === 'a' && ask === 'tcp' ? refused : undefined);
      },
    ],
    [
      'a blocked outbound connection',
      'not_reached',
      'db on d: d → a 7000/tcp: connection rejected in transit; expected: open for db',
      () => {
        override = (host, ask) => (host === 'd' && ask.ask === 'tcp' && ask.host === '10.0.0.1' ? refused : undefined);
      },
    ],
    [
      'the address of a member',
      'address_twice',
      'd: address: 10.0.0.1 (same as a); expected: a unique address per host',
      async () =>
        void (await updateHosts(controller.database, "UPDATE host SET address = '10.0.0.1' WHERE name = 'd'")),
    ],
    [
      'no time synchronization',
      'clock_not_kept',
      'd: clock: no time service; expected: synchronised by a time service',
      async () => setFacts('d', { time: { zone: 'UTC', synchronised: false, service: null } }),
    ],
    [
      'a skewed clock',
      'clock_off',
      'd: clock: ',
      () => {
        override = (host, { ask }) => (host === 'd' && ask === 'clock' ? value(Date.now() + 10_000) : undefined);
      },
    ],
  ])('rejects a host with %s', async (_, code, message, inject) => {
    await inject();
    await expect(planned()).rejects.toMatchObject({
      code,
      message: expect.stringContaining(`preflight: ${message}`),
      hint: expect.stringContaining('ignore this: --skip-preflight'),
    });
  });

  test('rejects a host that shares a server with a remaining member', async () => {
    await expect(planned('a')).rejects.toMatchObject({
      code: 'not_apart',
      message: expect.stringContaining('server: s2 (same as b); expected: a different server for each member'),
    });
  });

  test('ignores problems on the remaining members', async () => {
    for (const host of ['a', 'c']) await setFacts(host, lowMemory);
    override = (host, ask) => (host === 'a' && ask.ask === 'tcp' && ask.host === '10.0.0.3' ? refused : undefined);
    expect(await notesOf(await planned())).toHaveLength(1);
  });

  test('adds notes for skipped checks and missing measurements', async () => {
    await setFacts('d', lowMemory);
    override = (host, { ask }) =>
      host === 'd' && ask === 'ports' ? { is: 'unknown', reason: 'it is busy' } : undefined;
    expect(await notesOf(await planned('b', ['sizes']))).toEqual(
      expect.arrayContaining([
        'warning: d: memory: 1 GB; expected: 2 GB for db',
        'warning: d: ports in use: not measured; expected: measured',
      ]),
    );
  });

  test('runs again when the apply starts, and changes nothing if it fails', async () => {
    const plan = await planned();
    await setFacts('d', lowMemory);
    const run = await controller.apply(plan);
    const events = await controller.finished(run);
    expect(all(events, 'finished')).toMatchObject([{ outcome: 'failed', fault: { code: 'memory_short' } }]);
    expect(all(events, 'preflight').flatMap(({ findings }) => findings.map(({ code }) => code))).toEqual([
      'memory_short',
    ]);
    expect(agents.get('d' as HostName)?.executed).toEqual([]);
  });

  test('does not reject a recipe that is being resumed', async () => {
    const agent = agents.get('d' as HostName);
    if (agent !== undefined) agent.behaviour.fault = () => ({ code: 'command_failed', message: 'no' });
    await controller.finished(await controller.apply(await planned()));
    await setFacts('d', lowMemory);
    await expect(planned()).resolves.toEqual(expect.any(String));
  });
});

describe("preflight of a drill's hosts", () => {
  const drilled = async (on: readonly string[], skips: PreflightCheck[] = []): Promise<RunId> => {
    const given = { from: 'b'.repeat(64) };
    const intent = { is: 'recipe', recipe: 'drill', use: 'kv', host: null, to: null, given, on, ticket: null };
    return controller.plan({
      bundle: await bundle(),
      intent: { ...intent, former: 'none' } as unknown as Intent,
      skips,
    });
  };
  const tiny = { mem: { total: 5e8, swap: 0, hugepages: 'never' } };

  test('reports nothing for healthy hosts, even on a shared server', async () => {
    const plan = await drilled(['b', 'd']);
    expect(await notesOf(plan)).toEqual([]);
    const events = await controller.finished(await controller.apply(plan));
    expect(outcomes(events)).toMatchObject({ 'kv@b': 'changed', 'kv@d': 'changed', 'kv-drill@d': 'removed' });
  });

  test('reports the problems of every host', async () => {
    await setFacts('d', tiny);
    override = (host, { ask }) =>
      host === 'b' && ask === 'ports' ? value([{ transport: 'tcp', port: 7_100, unit: 'other.service' }]) : undefined;
    const message = expect.stringMatching(
      /(?=.*d: memory: 500 MB; expected: 1 GB)(?=.*port 7100\/tcp: in use by other)/,
    );
    await expect(drilled(['b', 'd'])).rejects.toMatchObject({ code: 'preflight', message });
    expect(await notesOf(await drilled(['b', 'd'], ['sizes', 'ports']))).toHaveLength(2);
  });

  test('requires the hosts to reach each other', async () => {
    override = (host, { ask }) => (host === 'd' && ask === 'tcp' ? refused : undefined);
    await expect(drilled(['b', 'd'])).rejects.toMatchObject({
      code: 'not_reached',
      message: expect.stringContaining('d → b 7100/tcp: connection rejected in transit; expected: open for kv'),
    });
  });

  test("does not require the real cluster's clients to reach them", async () => {
    override = (host, { ask }) => (host === 'c' && ask === 'tcp' ? refused : undefined);
    expect(await notesOf(await drilled(['b', 'd']))).toEqual([]);
  });

  test('allows ports used by roles that the site has already applied', async () => {
    const applied = value([{ transport: 'tcp', port: 7_000, unit: 'started-by-hand.service' }]);
    override = (host, { ask }) => (host === 'b' && ask === 'ports' ? applied : undefined);
    expect(await notesOf(await drilled(['b', 'd']))).toEqual([]);
  });

  test('ignores problems on other hosts', async () => {
    for (const host of ['a', 'c']) await setFacts(host, tiny);
    expect(await notesOf(await drilled(['d']))).toEqual([]);
  });
});
