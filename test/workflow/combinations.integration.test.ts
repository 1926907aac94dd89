import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { GitOrigin, RunId, Sha256, Tag } from '@rolecall/protocol';
import type { BackupManifest } from '../../packages/controller/src/content/backup/manifest.ts';
import { settleStore } from '../../packages/controller/src/content/backup/settle-store.ts';
import { Environments, planRequest } from '../access/environments.ts';
import { until } from '../fleet/harness/fleet.ts';

/** Workflows in combination with failures, rollbacks and restarts. The tests build on each other. */
const NIGHTLY = {
  name: 'nightly',
  cron: '0 0 * * *',
  timeZone: 'UTC',
  missed: 'run',
  overlap: 'skip',
  task: { is: 'apply', site: 'versions' },
};
const DAY_MS = 86_400_000;
const GO = 'echo.runbook-go@-';
const directory = mkdtempSync(join(tmpdir(), 'rolecall-workflow-'));
const integrations = join(directory, 'integrations.json');
let fleet: Environments;
let first: Sha256;
let second: Sha256;
let now = Date.parse('2027-01-01T12:00Z');
let ticks = 0;

const origin = (digit: string): GitOrigin => ({
  repository: null,
  commit: digit.repeat(40),
  tree: digit.repeat(40),
  author: 'Ann',
  dirty: false,
});
const rollBack = (run: RunId, bundle: Sha256) => fleet.apply(bundle, undefined, { intent: { is: 'undo', run } });
const schedule = async () => (await fleet.call('schedules.list', {}))[0];
const rotation = async () => (await fleet.call('rotations.list', {}))[0];
const setSecret = (name: string) => fleet.call('secrets.set', { name, value: btoa('another value') });

async function reconnect(): Promise<void> {
  for (const host of Object.values(fleet.hosts)) await host.link();
}

/** Starts an apply, and holds it on its first host. */
async function holdApply(bundle: Sha256, limit: string | null) {
  const plan = await fleet.plan(bundle, undefined, { limit });
  await fleet.takeMessages();
  const { agent, received } = fleet.hosts['prod-1'];
  const release = agent.hold();
  const { run } = await fleet.call('runs.start', planRequest(bundle, { mode: 'apply', plan, limit }));
  await until('the apply has started', async () => received.some(({ type }) => type === 'apply'));
  return { run, release };
}

async function nextNight() {
  const due = (await schedule())?.next;
  now += DAY_MS;
  await until('the schedule has run', async () => (await schedule())?.last?.due === due);
  return (await schedule())?.last;
}

async function rotationResult(): Promise<string> {
  await until('the rotation has ended', async () => {
    const current = await rotation();
    return current?.phase === 'done' || current?.error !== undefined;
  });
  return (await rotation())?.error ?? 'done';
}

async function startRunbook(token?: string): Promise<RunId> {
  const { run: plan } = await fleet.call('runbooks.plan', { name: 'echo', site: 'versions', parameters: {} }, token);
  await fleet.succeeded(plan);
  return (await fleet.call('runbooks.start', { plan }, token)).run;
}

beforeAll(async () => {
  writeFileSync(join(directory, 'key'), 'the first value');
  writeFileSync(
    integrations,
    JSON.stringify({ secretStores: [{ prefix: 'vault/', type: 'program', command: ['cat', join(directory, '{}')] }] }),
  );
  fleet = await Environments.open({
    integrations,
    now: () => {
      ticks++;
      return now;
    },
  });
  await fleet.call('hosts.revoke', { host: 'prod-spare' });
  first = await fleet.upload('versions');
  second = await fleet.upload('versions', { version: '2' });
  await fleet.apply(first, undefined, { git: origin('a') });
  await fleet.call('schedules.set', NIGHTLY);
});

afterAll(async () => {
  await fleet?.close();
  rmSync(directory, { recursive: true });
});

test('a drift check names the applied commit, and a rollback names the restored commit', async () => {
  const checked = async () => (await fleet.events((await fleet.call('drift.check', {}))[0]?.run as RunId))[0];
  const run = await fleet.apply(second, undefined, { git: origin('b') });
  expect(await checked()).toMatchObject({ git: origin('b') });
  expect((await fleet.events(await rollBack(run, second)))[0]).toMatchObject({ git: origin('a') });
  await fleet.apply(second, undefined, { git: origin('c'), limit: 'prod-1' });
  expect(await checked()).not.toHaveProperty('git');
  await fleet.apply(first);
});

test('an apply delivers the planned value, although another plan has imported a newer one', async () => {
  const { run, release } = await holdApply(second, null);
  writeFileSync(join(directory, 'key'), 'the second value');
  await fleet.plan(second);
  release();
  await fleet.succeeded(run);
  const delivered = (await fleet.takeMessages())['staging-1'].flatMap((message) =>
    message.type === 'apply' ? message.sealed : [],
  );
  expect(delivered).toMatchObject([{ name: 'vault/key', version: 1 }]);
});

test('an apply on the connected hosts continues after a restart, before all have reconnected', async () => {
  const { run, release } = await holdApply(first, 'linked = true');
  await fleet.controller.stop();
  await fleet.controller.start();
  const { 'prod-1': early, 'staging-1': late } = fleet.hosts;
  early.received.length = 0;
  await early.link();
  await until('the run has resumed', async () => early.received.some(({ type }) => type === 'apply'));
  await late.link();
  release();
  expect((await fleet.events(run)).at(-1)).toMatchObject({ outcome: 'changed' });
});

test('a scheduled apply neither undoes half of a newer version, nor repeats an older migration', async () => {
  await fleet.apply(first);
  expect(await nextNight()).toMatchObject({ outcome: 'ok' });
  const { behaviour } = fleet.hosts['prod-1'].agent;
  behaviour.interrupt = () => ({ after: 1, outcome: 'failed' });
  await expect(fleet.apply(second, undefined, { tags: ['server'] })).rejects.toThrow();
  behaviour.interrupt = undefined;
  expect((await nextNight())?.error).toContain('only part of another version');

  await fleet.apply(first);
  const migrating = await fleet.upload('versions', { version: '2', schema: '2' });
  await rollBack(await fleet.apply(migrating, undefined, { tags: ['server'] }), migrating);
  expect(await nextNight()).toMatchObject({ outcome: 'ok' });
  expect(await fleet.call('jobs.list', {})).toContainEqual(expect.objectContaining({ job: 'migrate', key: '2' }));
});

test("a schedule is refused if its runbook's parameters are wrong, or its days are ambiguous", async () => {
  await fleet.apply(first);
  const task = { is: 'runbook', use: 'echo', given: { typo: '1' } };
  await expect(fleet.call('schedules.set', { ...NIGHTLY, task })).rejects.toThrow('typo');
  await expect(fleet.call('schedules.set', { ...NIGHTLY, cron: '0 3 */2 * 1' })).rejects.toThrow('both day fields');
});

test('a review covers a secret that only a runbook uses', async () => {
  const plan = (review: 'propose' | 'require') => fleet.plan(first, undefined, { git: origin('a'), review });
  const proposed = await plan('propose');
  expect(JSON.stringify(await fleet.events(await plan('require')))).toContain(`matches plan ${proposed}`);
  await setSecret('echo-key');
  await expect(plan('require')).rejects.toThrow('the secret echo-key has changed');
});

test('a review warns if a runbook comes from other code, although the git tree is the same', async () => {
  const plan = async (bundle: Sha256, review: 'propose' | 'require') =>
    JSON.stringify(
      await fleet.events(await fleet.plan(bundle, undefined, { git: origin('a'), review, tags: ['echo' as Tag] })),
    );
  await plan(first, 'propose');
  expect(await plan(first, 'require')).not.toContain('may differ from the reviewed code');
  expect(await plan(second, 'require')).toContain('may differ from the reviewed code');
});

test("a runbook's grant can name its site, and a host's output cannot become an option", async () => {
  const grant = (name: string) => ({ access: 'operate' as const, runbooks: [name] });
  await expect(startRunbook(await fleet.token('other', grant('other/echo')))).rejects.toThrow('may only use');
  const token = await fleet.token('support', grant('versions/echo'));
  const junior = await fleet.token('junior', { ...grant('echo'), approval: true });
  fleet.hosts['prod-1'].agent.prints = '--force';
  const run = await startRunbook(token);
  await until('the run has its steps', async () =>
    (await fleet.send('runs.events', { run, after: 0, follow: false })).text.includes(GO),
  );
  await expect(fleet.call('runbooks.confirm', { run, step: GO }, junior)).rejects.toThrow('their own runs');
  await until('the step is confirmed', async () =>
    Boolean(await fleet.call('runbooks.confirm', { run, step: GO }, token)),
  );
  await expect(fleet.succeeded(run)).rejects.toThrow('cannot start with "-"');
});

test.each([
  ['archiveKey', 'archive stores data'],
  ['jobKey', 'a parameter that cannot be rotated'],
])('a password that is also the %s is not rotated', async (parameter, error) => {
  await fleet.apply(await fleet.upload('versions', { [parameter]: 'token' }));
  expect((await fleet.call('rotations.preview', { of: { name: 'token' } }))[0]?.refusal).toContain(error);
  expect(await fleet.call('rotations.start', { name: 'token' })).toEqual({
    warnings: [expect.stringContaining(error)],
  });
  expect(await rotationResult()).toContain(error);
});

test("a preview lists what would happen to a host's secrets, without revoking it", async () => {
  await fleet.apply(first);
  expect(await fleet.call('rotations.preview', { of: { host: 'prod-1' } })).toEqual(
    expect.arrayContaining([
      { name: 'token', servers: ['versions/server'], clients: [], warning: expect.stringContaining('lose access') },
      expect.objectContaining({ name: 'job-key', refusal: expect.stringContaining('no applied role') }),
    ]),
  );
});

test('a rotation names the run that it waits for, and cannot be rolled back', async () => {
  await fleet.apply(first);
  const run = await startRunbook();
  await fleet.call('rotations.start', { name: 'token' });
  await until('the rotation waits', async () => (await rotation())?.waitingFor === run);
  await fleet.call('runs.cancel', { run });
  expect(await rotationResult()).toBe('done');
  const [revoking] = await fleet.call('runs.list', { limit: 1, mode: 'apply', outcome: 'changed' });
  await expect(rollBack(revoking?.run as RunId, first)).rejects.toThrow('part of a rotation of token');
  await rollBack(await fleet.apply(second), second);
});

test('a restored controller pauses its schedules, and does not use copies from a store that it lacks', async () => {
  const before = await schedule();
  await fleet.controller.stop();
  await settleStore(fleet.controller.data, { at: 0, release: '0.1.0' } as BackupManifest);
  writeFileSync(integrations, '{}');
  now += DAY_MS;
  ticks = 0;
  await fleet.controller.start();
  await reconnect();
  await until('the scheduler has seen the time', async () => ticks > 1);
  expect(await schedule()).toEqual({ ...before, paused: true });

  await expect(fleet.plan(first)).rejects.toThrow('not configured on this controller');
  await setSecret('vault/key');
  await fleet.apply(first);
  await fleet.call('schedules.set', NIGHTLY);
  expect(await nextNight()).toMatchObject({ outcome: 'ok' });
});
