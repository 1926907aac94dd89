import { enrolled } from '../../testing/live-agent.ts';
import { LiveController } from '../../testing/live-controller.ts';
import { AgentUpgrades } from './upgrades.ts';

let live: LiveController;
beforeAll(async () => {
  live = await LiveController.open();
  for (const host of ['a', 'b', 'c', 'd']) await enrolled(live, host);
});
afterAll(() => live.close());

test('reports each host as soon as it finishes, and stops after the wave with a failure', async () => {
  const slowHost = Promise.withResolvers<void>();
  const commands = {
    async *on([host]: string[]) {
      if (host === 'b') await slowHost.promise;
      yield { is: 'output', bytes: Buffer.from('this release runs here already').toString('base64') };
      yield { is: 'ended', exitCode: host === 'c' ? 1 : 0 };
    },
  };
  const events: object[] = [];
  await live.inStore(async (database) => {
    const parts = { database, hub: { isLinked: () => true }, audit: { record() {} }, agentFiles: () => live.files };
    const caller = { operator: 'ada', signal: new AbortController().signal };
    const upgrades = new AgentUpgrades(parts as never, commands as never);
    for await (const event of upgrades.run({ where: '*', wave: 2 }, caller as never)) {
      events.push(event);
      if (event.is === 'failed') slowHost.resolve();
    }
  });
  expect(events).toMatchObject([
    { host: 'a', is: 'current' },
    { host: 'c', is: 'failed' },
    { host: 'b', is: 'current' },
    { is: 'stopped', left: 1 },
  ]);
});
