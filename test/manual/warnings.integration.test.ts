import { join } from 'node:path';
import type { KindName } from '@rolecall/protocol';
import { LiveFleet } from '../browser/live-fleet.ts';

const COLD = {
  kind: 'file' as KindName,
  key: '/etc/motd',
  sentence: 'the cache is cold',
  code: 'shop.cold',
  hint: 'warm it',
};
const COLD_TEXT = 'warning: file /etc/motd: the cache is cold (web-1) [shop.cold]\n  warm it\n';
const STOPPED = /\nerror: --fail-on-warning: .*; the plan was not applied \[unaccepted_warnings\]\n {2}fix .*\n$/;

let fleet: LiveFleet;
beforeAll(async () => {
  fleet = await LiveFleet.open(['web-1']);
});
beforeEach(() => {
  fleet.host('web-1').warnings = [];
});
afterAll(() => fleet.close());

let version = 0;

/** Writes a site with a pending change. */
function site({ resources = '', role = '', accepts = [] as readonly string[] } = {}): void {
  version += 1;
  fleet.site(`import { defineRole, defineSite, file } from '@rolecall/roles';
const motd = defineRole({ name: 'motd', ${role} resources: () => [file('/etc/motd', { content: '${version}' }), ${resources}] });
export default defineSite({
  name: 'shop',
  hosts: { 'web-1': {} },
  acceptWarnings: ${JSON.stringify(accepts.map((code) => ({ code, reason: 'we know' })))},
  use: () => { motd.on('web-1'); },
});`);
}

const SHELL_LINE = "file('/etc/list', { content: '', validate: ['cat', '%s', '|', 'wc'] })";

const countApplies = async (): Promise<number> =>
  JSON.parse((await fleet.run('runs', '--json')).stdout).runs.filter(({ mode }: { mode: string }) => mode === 'apply')
    .length;

test('an apply prints each warning once', async () => {
  fleet.host('web-1').warnings = [COLD];
  site({ resources: SHELL_LINE });
  const { code, stdout, stderr } = await fleet.run('apply', '-y');
  expect([code, (stdout + stderr).match(/\[(shop\.cold|shell_line|code: .*)\]/g)]).toEqual([
    0,
    ['[shell_line]', '[shop.cold]'],
  ]);
  expect(stdout).toContain(COLD_TEXT);
});

test('an automatic rollback does not repeat the warnings of its apply', async () => {
  const role = "rollout: { onFailure: 'rollback' },";
  site({ role });
  await fleet.run('apply', '-y');
  const host = fleet.host('web-1');
  host.warnings = [COLD];
  host.agent.behaviour.interrupt = () => {
    host.agent.behaviour.interrupt = undefined;
    return { after: 1, outcome: 'failed' };
  };
  site({ role, resources: "file('/etc/issue', { content: '' })" });
  const { stdout, stderr } = await fleet.run('apply', '-y');
  expect(stdout).toContain('rolling back automatically');
  expect((stdout + stderr).match(/\[shop\.cold\]/g)).toHaveLength(1);
});

test('--fail-on-warning fails a plan, and stops an apply before it starts', async () => {
  fleet.host('web-1').warnings = [COLD];
  site();
  const before = await countApplies();
  expect(await fleet.run('plan', '--fail-on-warning', '--detailed-exitcode')).toEqual({
    code: 1,
    stdout: expect.stringContaining(COLD_TEXT),
    stderr: expect.stringMatching(/^error: --fail-on-warning: 1 warning is not accepted \(shop\.cold\)/),
  });
  const { code, stdout, stderr } = await fleet.run('--fail-on-warning', 'apply', '-y', '--json');
  expect([code, stderr]).toEqual([1, expect.stringMatching(STOPPED)]);
  expect(JSON.parse(stdout).diagnostics).toEqual([
    {
      code: 'shop.cold',
      severity: 'warning',
      subject: 'file /etc/motd',
      hosts: ['web-1'],
      message: COLD.sentence,
      hint: 'warm it',
    },
  ]);
  expect(await countApplies()).toBe(before);
});

test("--fail-on-warning counts the compiler's warnings, also in a saved plan", async () => {
  site({ role: "outputs: () => { file('/etc/lost', { content: '' }); return {}; }," });
  const saved = join(fleet.live.folder, 'saved.plan');
  for (const args of [['validate'], ['preflight'], ['plan', '--out', saved], ['apply', saved, '-y']]) {
    const { code, stdout, stderr } = await fleet.run(...args, '--fail-on-warning');
    expect([args, code, stdout + stderr]).toEqual([
      args,
      1,
      expect.stringMatching(/^warning: site\.ts:2:\d+: .*\[unused_resource\]$/m),
    ]);
    expect(stderr).toMatch(args[0] === 'apply' ? /the plan was not applied/ : /\[unaccepted_warnings\]/);
  }
});

test('a preflight warning stops an apply with --fail-on-warning, unless the site accepts it', async () => {
  const role = "needs: { families: { debian: 'untested' } },";
  site({ role });
  const before = await countApplies();
  const { code, stdout } = await fleet.run('apply', '-y', '--fail-on-warning');
  expect([code, stdout, await countApplies()]).toEqual([1, expect.stringContaining('(web-1) [os_untested]'), before]);
  site({ role, accepts: ['os_untested'] });
  expect(await fleet.run('apply', '-y', '--fail-on-warning')).toMatchObject({
    code: 0,
    stdout: expect.not.stringContaining('os_untested'),
  });
});

test('accepted warnings fail nothing, and only --diff and --json show them', async () => {
  fleet.host('web-1').warnings = [COLD];
  site({ resources: SHELL_LINE, accepts: ['shop.cold', 'shell_line'] });
  expect(await fleet.run('validate', '--fail-on-warning')).toMatchObject({ code: 0, stderr: '' });
  const planned = await fleet.run('plan', '--fail-on-warning', '--detailed-exitcode', '--diff');
  expect([planned.code, planned.stdout]).toEqual([
    2,
    expect.stringContaining('accepted: file /etc/motd: the cache is cold (web-1) [shop.cold]\n  reason: we know\n'),
  ]);
  const { code, stdout, stderr } = await fleet.run('apply', '-y', '--fail-on-warning', '--json');
  expect([code, stderr]).toEqual([0, expect.not.stringMatching(/shop\.cold|shell_line/)]);
  expect(JSON.parse(stdout).diagnostics).toMatchObject([
    { code: 'shell_line', accepted: 'we know' },
    { code: 'shop.cold', accepted: 'we know' },
  ]);
  expect((await fleet.run('drift', '--now', '--fail-on-warning')).code).toBe(0);
});

test('--fail-on-warning fails a drift check that has a warning', async () => {
  site();
  expect((await fleet.run('apply', '-y')).code).toBe(0);
  fleet.host('web-1').warnings = [COLD];
  expect((await fleet.run('drift', '--now')).code).toBe(0);
  const { code, stdout } = await fleet.run('drift', '--json', '--fail-on-warning');
  expect([code, JSON.parse(stdout).diagnostics]).toMatchObject([1, [{ code: 'shop.cold', hosts: ['web-1'] }]]);
});
