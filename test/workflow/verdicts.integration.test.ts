import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ApiMethod, Output, RunId, Warning } from '@rolecall/protocol';
import { NO_BUNDLE } from '@rolecall/protocol/id-parts';
import { NOT_INSTALLED } from '@rolecall/protocol/package-transaction';
import { planRequest } from '../access/environments.ts';
import { LiveFleet } from '../browser/live-fleet.ts';
import type { LiveHost } from '../browser/live-host.ts';
import { until } from '../fleet/harness/fleet.ts';
import { type Receiver, startReceiver } from './receiver.ts';

const SITE = `
  import { act, defineRole, defineRunbook, defineSite, file, step, z } from '@rolecall/roles';
  const motd = defineRole({ name: 'motd', params: z.object({}), resources: () => [file('/etc/motd', { content: 'hi' })] });
  const note = defineRunbook({
    name: 'note',
    params: z.object({}),
    steps: ({ hosts }) => [step.each('log', 'log it', { on: hosts, run: () => [act.command(['logger'])] })],
  });
  export default defineSite({ name: 'shop', hosts: { a: {}, b: {} }, use: () => { motd.on(['a', 'b']); note.on('a'); } });`;
const NIGHTLY = { name: 'nightly', cron: '0 0 * * *', timeZone: 'UTC', missed: 'run', overlap: 'skip' };
const PATCH = { is: 'patch', only: 'all', reboot: 'never', atOnce: 1 } as const;
const PATCH_ARGS = ['patch', '--reboot', 'never'];
const CVE = 'CVE-2099-0001';

const directory = mkdtempSync(join(tmpdir(), 'rolecall-verdicts-'));
let fleet: LiveFleet;
let host: LiveHost;
let receiver: Receiver;
let now = Date.parse('2027-01-01T12:00Z');

const call = <V extends ApiMethod>(method: V, input: object = {}, token?: string) =>
  fleet.live.call<Output<V>>(method, input, token);
const noticesOf = (run: RunId) =>
  receiver.bodies.map((body) => JSON.parse(body)).filter((notice) => notice.run === run);

async function cli(...args: readonly string[]) {
  const { code, stdout, stderr } = await fleet.run(...args, '--json');
  if (stdout === '') throw new Error(stderr);
  return { code, ...JSON.parse(stdout) };
}

function warn(sentence: string): void {
  host.warnings = [{ kind: 'packageUpdates', key: 'all', sentence } as Warning];
}

function breakHost(): void {
  host.agent.alter('file:/etc/motd');
  host.agent.behaviour.fault = () => ({ code: 'command_failed', message: 'it broke' });
}

function fixHost(): void {
  Object.assign(host, { warnings: [], exitCode: 0 });
  host.agent.behaviour.fault = () => undefined;
}

async function runSchedule(task: object) {
  const { next } = await call('schedules.set', { ...NIGHTLY, task });
  const last = async () => (await call('schedules.list'))[0]?.last;
  now = next;
  await until('the schedule has run', async () => (await last())?.due === next);
  return last();
}

beforeAll(async () => {
  receiver = await startReceiver();
  const integrations = join(directory, 'integrations.json');
  writeFileSync(
    integrations,
    JSON.stringify({ notifications: [{ name: 'hook', type: 'webhook', url: receiver.url }] }),
  );
  fleet = await LiveFleet.open(['a', 'b'], { integrations, now: () => now });
  host = fleet.host('a');
  expect(await cli('apply', fleet.site(SITE), '-y')).toMatchObject({ code: 0 });
});
afterEach(fixHost);
afterAll(async () => {
  await fleet?.close();
  receiver?.close();
  rmSync(directory, { recursive: true });
});

const patch = { args: PATCH_ARGS, task: { ...PATCH, where: '*' } };
test.each([
  { ...patch, name: 'a held package', arrange: () => warn('Held back'), warning: 'Held back', fault: undefined },
  {
    ...patch,
    name: 'a half-installed package',
    arrange: () => warn(NOT_INSTALLED),
    warning: NOT_INSTALLED,
    fault: 'package_unfinished',
  },
  {
    ...patch,
    name: 'old package lists',
    arrange: () => Object.assign(host, { exitCode: 1 }),
    warning: 'could not be fetched',
    fault: 'package_lists',
  },
  {
    args: ['runbook', 'note'],
    task: { is: 'runbook', use: 'note', given: {} },
    name: 'a failed runbook',
    arrange: breakHost,
    warning: undefined,
    fault: 'command_failed',
  },
])('the command, runs show, the console, a schedule and a webhook agree on $name', async (row) => {
  row.arrange();
  const kind = row.task.is;
  const outcome = row.fault ? 'failed' : expect.stringMatching(/^(ok|changed)$/);
  const warnings = row.warning ? [{ sentence: expect.stringContaining(row.warning), hosts: ['a'] }] : [];
  const command = await cli(...row.args, '-y');
  expect(command).toMatchObject({ code: row.fault ? 4 : 0, kind, outcome, warnings });
  expect(await cli('runs', 'show', command.run, '--exit-status')).toEqual(command);
  const scheduled = await runSchedule(row.task);
  expect(scheduled).toMatchObject({ outcome });

  for (const run of [command.run, scheduled?.run]) {
    const { events, results } = await call('runs.summary', { run });
    expect({ warnings: [], ...events.at(-1)?.body }).toMatchObject({ outcome, warnings });
    // One host falls short, and the other is still patched.
    const unsuccessful = results.filter((result) => !['ok', 'changed'].includes(result.outcome));
    expect(unsuccessful).toMatchObject(row.fault ? [{ count: 1, outcome, fault: { code: row.fault } }] : []);
    expect(await call('runs.list', { kind, limit: 2 })).toContainEqual(expect.objectContaining({ run, outcome }));
    if (row.fault) await until('the failure is announced', async () => noticesOf(run).length > 0);
    expect(noticesOf(run)).toMatchObject(row.fault ? [{ event: 'run-failed', kind, outcome }] : []);
  }
});

test('a patch fails for as long as its vulnerability remains', async () => {
  const [facts] = await call('query', { where: 'a', select: ['os.id', 'os.version'] });
  const [release, modified] = [`${facts?.values['os.id']}:${facts?.values['os.version']}`, Date.now()];
  const affected = [{ release, name: 'curl', ranges: [[{ introduced: '0' }, { fixed: '2' }]], versions: [] }];
  await call('advisories.import', {
    advisories: [{ id: CVE, modified, cves: [CVE], affected }],
    completes: { [release]: { modified, count: 1 } },
  });
  const installOldVersion = async () => {
    host.reportSources({ curl: '1' });
    await until('it is reported', async () => (await call('vulnerabilities.list', { where: 'a' })).findings.length > 0);
  };
  const args = [...PATCH_ARGS, 'a', '--cve', CVE, '-y'];
  await installOldVersion();
  host.agent.behaviour.changed = () => void setTimeout(() => host.reportSources({ curl: '2' }), 200);
  const fixed = await cli(...args);
  delete host.agent.behaviour.changed;
  expect(fixed).toMatchObject({ code: 0, outcome: 'changed' });

  await installOldVersion();
  expect(await cli('runs', 'show', fixed.run, '--exit-status')).toEqual(fixed);
  expect(await cli(...args, '--check')).toMatchObject({ code: 4, fault: { code: 'not_fixed' } });
  const failed = await cli(...args);
  expect(failed).toMatchObject({ code: 4, outcome: 'failed', instances: [{ fault: { code: 'not_fixed' } }] });
  await until('the failure is announced', async () => noticesOf(failed.run).length > 0);
});

test('a patch that installs every existing fix succeeds, and warns of a package without one', async () => {
  const [facts] = await call('query', { where: 'a', select: ['os.id', 'os.version'] });
  const [id, release, modified] = [
    'CVE-2099-0002',
    `${facts?.values['os.id']}:${facts?.values['os.version']}`,
    Date.now(),
  ];
  const affected = [
    { release, name: 'zlib', ranges: [[{ introduced: '0' }, { fixed: '2' }]], versions: [], needsPro: true },
    { release, name: 'klibc', ranges: [[{ introduced: '0' }]], versions: [], severity: 'low' },
    { release, name: 'minizip', ranges: [[{ introduced: '0' }]], versions: [] },
  ];
  await call('advisories.import', {
    advisories: [{ id, modified, cves: [id], affected }],
    completes: { [release]: { modified, count: 1 } },
  });
  host.reportSources({ zlib: '1', klibc: '1' });
  await until(
    'it is reported',
    async () => (await call('vulnerabilities.list', { where: 'a', id })).findings.length > 0,
  );
  expect((await fleet.run('vulnerabilities', id)).stdout).toMatch(/2 \(Ubuntu Pro\).*low +no-fix/s);
  host.agent.behaviour.changed = () => host.reportSources({ zlib: '2', klibc: '1', minizip: '1' });
  const { code, stdout, stderr } = await fleet.run(...PATCH_ARGS, 'a', '--cve', id, '-y');
  delete host.agent.behaviour.changed;
  expect(stdout + stderr).toContain(`klibc has no fix for ${id}`);
  expect(stdout + stderr).toContain(`minizip has no fix for ${id}`);
  expect(code).toBe(0);
});

test('a query for a CVE warns of packages that the advisories may not cover', async () => {
  host.reportSources({ shop: '1' }, ['shop']);
  await until('it is reported', async () => (await call('vulnerabilities.list', { where: 'a' })).findings.length === 0);
  for (const command of ['query', 'hosts']) {
    const { stderr } = await fleet.run(command, `cve.${CVE} exists`, '--json');
    expect(stderr.match(/^warning: .*from outside its release: shop/gm)).toHaveLength(1);
  }
});

test('an operator who needs approval cannot refresh the package lists with a plan', async () => {
  const { token } = await call('tokens.create', {
    name: 'junior',
    grants: [{ access: 'operate', approval: true }],
    ttlMs: null,
  });
  const intent = { ...PATCH, maxFailed: 1, ticket: null, refresh: true };
  await expect(call('runs.start', planRequest(NO_BUNDLE, { intent }), token)).rejects.toThrow('not allowed');
});

test('a failed apply stays on the dashboard, the site page and the metrics until an apply covers it', async () => {
  const headers = { authorization: `Bearer ${fleet.live.operator}` };
  const metrics = async () =>
    (await fleet.live.ask('GET', '/metrics', { headers })).text.match(/^rolecall_(failed_|.*mode="apply").*/gm);
  breakHost();
  const { run } = await cli('apply', 'site.ts', '-y');
  const onDashboard = async () => (await call('overview')).failed.first.find((failed) => failed.run === run);
  const alerting = await metrics();
  expect(alerting).toContain('rolecall_failed_instances{site="shop"} 2');
  fixHost();
  for (const args of [
    ['runbook', 'note'],
    ['apply', 'site.ts', '--limit', 'b'],
  ])
    expect(await cli(...args, '-y')).toMatchObject({ code: 0 });
  expect([await metrics(), await onDashboard()]).toMatchObject([alerting, { kind: 'apply', mended: false }]);
  expect(await call('sites.show', { site: 'shop' })).toMatchObject({
    failed: { run },
    uses: expect.arrayContaining([expect.objectContaining({ use: 'motd', words: { failed: 1, ok: 1 } })]),
  });

  await cli('apply', 'site.ts', '--limit', 'a', '-y');
  expect(await metrics()).toContain('rolecall_failed_instances{site="shop"} 0');
  expect(await call('sites.show', { site: 'shop' })).not.toHaveProperty('failed');
  await until('the dashboard shows the repair', async () => (await onDashboard())?.mended === true);
});

test('a drift check keeps its warnings, even if nothing has drifted', async () => {
  warn('Held back');
  expect(await fleet.run('drift', '--check')).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('warning: packageUpdates all: Held back (a)'),
  });
  const { warnings, runs } = await call('sites.show', { site: 'shop' });
  expect(warnings).toMatchObject([{ sentence: 'Held back', hosts: ['a'] }]);
  expect((await call('runs.summary', { run: runs[0]?.run })).events.at(-1)?.body).toMatchObject({
    outcome: 'ok',
    warnings,
  });
});
