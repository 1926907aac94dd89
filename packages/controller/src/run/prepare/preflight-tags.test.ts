import type { Facts, HostName, Sha256, Tag } from '@rolecall/protocol';
import { commit } from '../../store/core/commit.ts';
import { putFacts } from '../../store/facts/facts.ts';
import {
  contentOf,
  makeAgents,
  makeWorld,
  openController,
  type TestController,
  type World,
} from '../../testing/controller.ts';

let world: World;
let controller: TestController;
let bundle: Sha256;

async function setFacts(host: string, memory: number, synchronised: boolean): Promise<void> {
  const facts = {
    hostname: host,
    cpu: { model: 'x', count: 4, sockets: 1, flags: [] },
    mem: { total: memory, swap: 0, hugepages: 'never' },
    mounts: [{ path: '/', device: '/dev/vda', type: 'ext4', options: '', size: 1e11 }],
    net: { unknown: 'not in this test' },
    time: { zone: 'UTC', synchronised, service: 'chronyd' },
  };
  const hash = `${host}${memory}`.padEnd(64, '0') as Sha256;
  await commit(controller.database, putFacts(host as HostName, hash, facts as unknown as Facts));
}

beforeAll(async () => {
  world = await makeWorld();
}, 60_000);
afterAll(() => world?.close());
afterEach(() => controller?.close());
// An apply without changes runs no preflight, so each test starts with empty hosts.
beforeEach(async () => {
  const agents = makeAgents();
  for (const { behaviour } of agents.values())
    behaviour.answer = ({ ask }) => ({ is: 'value', value: ask === 'clock' ? Date.now() : [] });
  controller = await openController(world, world.fresh(), agents);
  bundle = await controller.services.blobs.put(await contentOf('tagged'));
  await setFacts('a', 4e9, true);
  await setFacts('b', 4e9, true);
});

test.each([{ tags: ['web' as Tag] }, { skipTags: ['db' as Tag] }])(
  'the memory, disk and secret that an unselected role needs do not block an apply with %j',
  async (part) => {
    const plan = await controller.plan({ bundle, ...part });
    const events = await controller.finished(await controller.apply(plan));
    expect(events.at(-1)).toMatchObject({ fault: null, outcome: expect.stringMatching(/^(ok|changed)$/) });
    expect(events.findLast(({ event }) => event === 'preflight')).toMatchObject({
      findings: expect.arrayContaining(
        ['memory_short', 'disk_short'].map((code) => expect.objectContaining({ code, host: 'a', severity: 'warning' })),
      ),
    });
  },
);

test('a host without a selected role is not checked', async () => {
  await setFacts('b', 5e9, false);
  await expect(controller.plan({ bundle, tags: ['web' as Tag] })).resolves.toBeDefined();
});

test('a selected role is still checked', async () => {
  await expect(controller.plan({ bundle, tags: ['db' as Tag] })).rejects.toThrow(/memory.*disk.*secret db\/password/);
  await setFacts('a', 5e8, true);
  await expect(controller.plan({ bundle, tags: ['web' as Tag] })).rejects.toMatchObject({ code: 'memory_short' });
});
