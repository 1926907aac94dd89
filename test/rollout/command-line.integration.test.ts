import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { LiveFleet } from '../browser/live-fleet.ts';
import { until } from '../fleet/harness/fleet.ts';

const SITE = join(import.meta.dirname, '../../packages/controller/src/testing/sites/versions.ts');

let fleet: LiveFleet;
let site: string;
beforeAll(async () => {
  fleet = await LiveFleet.open(['a', 'b', 'c', 'd']);
  site = fleet.site(readFileSync(SITE, 'utf8'));
  expect(await fleet.run('apply', site, '-y')).toMatchObject({ code: 0 });
});
afterAll(() => fleet?.close());

const versions = (): string =>
  ['a', 'b', 'c']
    .map((host) => /version (\d)/.exec(fleet.host(host).agent.read('file:/etc/app/one') ?? '')?.[1])
    .join('');

test('--timings has the steps of the command before a no-op apply', async () => {
  expect(await fleet.run('apply', site, '-y', '--detailed-exitcode')).toMatchObject({ code: 0 });
  const { stdout } = await fleet.run('runs', 'show', '--timings');
  expect(stdout).toMatch(/start-up.*bundling.*type check.*comparing the hosts.*starting the apply.*Whole command/s);
});

test('apply follows the automatic rollback of a failed canary, and still fails', async () => {
  const { behaviour } = fleet.host('a').agent;
  behaviour.interrupt = () => {
    behaviour.interrupt = undefined;
    return { after: 1, outcome: 'failed' };
  };
  const options = ['--set', 'version=2', '--canary', '1', '--on-failure', 'rollback'];
  const { code, stdout, stderr } = await fleet.run('apply', site, '-y', '--json', ...options);
  expect([code, versions()]).toEqual([4, '111']);
  expect(JSON.parse(stdout)).toMatchObject({ fault: { code: 'rollout_stopped' }, rollback: { outcome: 'changed' } });
  expect(stderr).toMatch(/rolling back automatically in run (\S+)\n.*run \1 changed/s);
  expect(stderr).not.toContain('--resume');
  const { run, rollback } = JSON.parse(stdout);
  expect((await fleet.run('runs', 'show', run, '--exit-status')).code).toBe(4);
  const { timings } = JSON.parse((await fleet.run('runs', 'show', run, '--timings', '--json')).stdout);
  expect(timings.steps).toContainEqual(expect.objectContaining({ kind: 'stage', name: 'converge' }));
  expect((await fleet.run('runs', 'show', rollback.run, '--exit-status')).code).toBe(0);
});

test('a saved plan keeps its manual gate, which `runs promote` opens', async () => {
  const saved = `${site}.plan`;
  const plan = await fleet.run('plan', site, '--set', 'version=2', '--manual-gate', '--out', saved);
  expect(plan.stdout).toContain('app: batch 1 (canary): a\napp: batch 2 (after controller runs promote): b,c\n');
  expect((await fleet.run('apply', saved, '-y', '--canary', '0')).stderr).toContain('omit --canary');
  const run = (await fleet.run('apply', saved, '-y', '--detach')).stdout.trim();
  await until('the gate holds b', async () => (await fleet.run('why', 'app@b')).stdout.includes('runs promote'));
  expect(versions()).toBe('211');
  expect((await fleet.run('runs', 'promote', run)).stdout).toBe(`promoted ${run}: app\n`);
  await fleet.run('runs', 'show', run, '--follow');
  expect(versions()).toBe('222');
});

test('run stops after a failed canary, and reports the hosts that it skipped', async () => {
  const { code, stderr } = await fleet.run('run', 'a,b', '--canary', '1', '--soak', '1s', '--', 'true');
  // These agents cannot report their health.
  expect(stderr).toContain('a | the health of a is unknown, so it was not changed');
  expect([code, stderr]).toEqual([4, expect.stringContaining('b | skipped: the rollout failed on a')]);
});
