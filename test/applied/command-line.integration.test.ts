import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { LiveFleet } from '../browser/live-fleet.ts';

const SITE = join(import.meta.dirname, '../../packages/controller/src/testing/sites/versions.ts');

let fleet: LiveFleet;
let site: string;
beforeEach(async () => {
  fleet = await LiveFleet.open(['a', 'b', 'c', 'd']);
  site = fleet.site(readFileSync(SITE, 'utf8'));
});
afterEach(() => fleet?.close());

const agent = (host: string) => fleet.host(host).agent;

async function apply(...options: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await fleet.run('apply', site, '-y', ...options);
  expect({ code, stderr }).toEqual({ code: 0, stderr });
  return /^run (\S+) /m.exec(stdout)?.[1] ?? '';
}

test('drift and doctor report a failed run as unknown, and its resume command keeps --set and --limit', async () => {
  agent('a').behaviour.interrupt = () => ({ after: 1, outcome: 'failed' });
  const failed = await fleet.run('apply', site, '-y', '--set', 'version=2', '--limit', 'a,b');
  agent('a').behaviour.interrupt = undefined;
  const unknown = await fleet.run('drift', '--check');
  expect(unknown).toMatchObject({ code: 4, stdout: expect.stringMatching(/a app: unknown: run \S+ did not complete/) });
  expect((await fleet.run('doctor')).stdout).toContain('the drift status of shop is unknown on a');

  const printed = /resume with: controller (.*)/.exec(failed.stdout)?.[1] ?? '';
  expect(await fleet.run(...printed.split(' '), '-y')).toMatchObject({ code: 0 });
  expect(agent('a').read('file:/etc/app/two')).toContain('version 2');
  expect(agent('c').has('file:/etc/app/one')).toBe(false);

  agent('a').alter('file:/etc/app/one');
  fleet.host('b').cut();
  expect(await fleet.run('drift', '--check')).toMatchObject({ code: 2 + 8 });
}, 240_000);

test('drift, rollback and destroy report a host that was restored from a snapshot', async () => {
  await apply('--limit', 'a');
  const run = await apply('--limit', 'a', '--set', 'version=2');
  // A real agent starts a new journal when it sees that the controller is ahead.
  fleet.host('a').cut();
  agent('a').rewind();
  await fleet.host('a').link();
  fleet.host('a').cut();
  agent('a').forget();
  await fleet.host('a').link();

  const reported = { code: 4, stdout: expect.stringContaining("the agent's records do not match the controller's") };
  expect(await fleet.run('drift')).toMatchObject(reported);
  expect(await fleet.run('rollback', run, '-y')).toMatchObject(reported);
  expect(await fleet.run('destroy', site, '-y')).toMatchObject(reported);
  expect(await fleet.run('drift')).toMatchObject({ code: 0, stdout: '' });
}, 240_000);

test('drift and rollback report a host that is ahead of a restored controller, until the next apply', async () => {
  await apply('--limit', 'a');
  const run = await apply('--limit', 'a', '--set', 'version=2');
  fleet.host('a').cut();
  agent('a').skipAhead();
  await fleet.host('a').link();

  const reported = { code: 4, stdout: expect.stringContaining('a backup of the controller') };
  expect(await fleet.run('drift', '--check')).toMatchObject(reported);
  await apply('--limit', 'a', '--set', 'version=2');
  expect(await fleet.run('drift', '--check')).toMatchObject({ code: 0 });
  fleet.host('a').cut();
  agent('a').skipAhead();
  await fleet.host('a').link();
  expect(await fleet.run('rollback', run, '-y')).toMatchObject(reported);
}, 240_000);

test('the command printed after a failed upgrade installs the new version', async () => {
  site = fleet.site(`import { defineRole, defineSite, file, step, z } from '@rolecall/roles';
const params = z.object({ version: z.number().default(1) });
const db = defineRole({
  name: 'db',
  params,
  resources: ({ params: { version } }) => [file('/etc/db', { content: 'version ' + version })],
  recipes: { upgrade: ({ members }) => ({ steps: [step.apply('upgrade the members', members)] }) },
});
export default defineSite({
  name: 'shop',
  parameters: params,
  hosts: { a: {} },
  use: ({ parameters }) => { db.on(['a'], parameters); },
});`);
  await apply();
  agent('a').behaviour.interrupt = () => ({ after: 0, outcome: 'failed' });
  const failed = await fleet.run('upgrade', 'db', '--site', site, '--set', 'version=2', '-y');
  agent('a').behaviour.interrupt = undefined;
  expect(agent('a').read('file:/etc/db')).toContain('version 1');
  const { code, stderr } = await fleet.run('upgrade', 'db', '-y');
  expect([code, stderr]).toEqual([1, expect.stringMatching(/Without --site.*now missing: version/s)]);

  const printed = /then run: controller (.*)/.exec(failed.stdout)?.[1] ?? '';
  expect(await fleet.run(...printed.split(' '), '-y')).toMatchObject({ code: 0 });
  expect(agent('a').read('file:/etc/db')).toContain('version 2');
  expect((await fleet.run('runs', 'show')).stdout).toContain('Parameters: version=2');
}, 240_000);

test('sites lists a site that is not followed, from its first apply until it is destroyed', async () => {
  const none = 'No site is applied or followed.\n';
  await fleet.run('plan', site);
  expect((await fleet.run('sites')).stdout).toBe(none);
  const run = await apply();
  expect((await fleet.run('sites')).stdout).toMatch(new RegExp(`^SITE .*\\nshop +${run} .* changed `));
  const { stdout } = await fleet.run('sites', '--json');
  expect(JSON.parse(stdout)).toMatchObject({ sites: [], applied: [{ site: 'shop' }] });
  await fleet.run('destroy', site, '-y');
  expect((await fleet.run('sites')).stdout).toBe(none);
});
