import { join } from 'node:path';
import { LiveFleet } from '../browser/live-fleet.ts';

const SITE = `import { defineRole, defineSite, file } from '@rolecall/roles';
const motd = defineRole({ name: 'motd', resources: () => [file('/etc/motd', { content: 'Hello' })] });
export default defineSite({ name: 'shop', hosts: { 'web-1': {} }, use: () => { motd.on('web-1'); } });`;

let fleet: LiveFleet;
beforeAll(async () => {
  fleet = await LiveFleet.open(['web-1']);
});
afterAll(() => fleet?.close());

function overHttps(...args: readonly string[]): ReturnType<LiveFleet['run']> {
  const { url, data } = fleet.live;
  const credentials = ['--token-file', join(data, 'operator.token'), '--ca', join(data, 'ca/ca.crt')];
  return fleet.run('--controller', url, ...credentials, ...args);
}

test('plans and applies a site through a remote controller', async () => {
  const site = fleet.site(SITE);
  expect((await overHttps('plan', site)).stdout).toContain('1 to create');
  expect(await overHttps('apply', site, '-y')).toMatchObject({ code: 0 });
  expect(fleet.host('web-1').agent.read('file:/etc/motd')).toContain('Hello');
});

test("prints a link to a remote controller's web console", async () => {
  expect((await overHttps('web', '--no-open')).stdout).toContain(`${fleet.live.url}/#ticket=`);
});
