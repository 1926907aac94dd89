import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { hashOf } from '@rolecall/compiler/hash';
import type { RunId } from '@rolecall/protocol';
import { repeat } from '../../packages/controller/src/repeat.ts';
import { rolesOfHosts } from '../../packages/controller/src/store/hosts/host-roles.ts';
import { bundleCall } from '../../packages/controller/src/testing/bundle-call.ts';
import { Environments } from '../access/environments.ts';
import type { GateSite } from './gate-site.ts';
import { type Receiver, startReceiver } from './receiver.ts';

/** A followed branch in combination with freezes, approvals and operators. The tests build on each other. */
const PERIOD = {
  is: 'freeze',
  name: 'audit',
  site: null,
  from: '2020-01-01T00:00',
  until: '2099-01-01T00:00',
  timeZone: 'UTC',
};
const directory = mkdtempSync(join(tmpdir(), 'rolecall-gate-'));
const commits: GateSite[] = [{}];
const bundles = new Map<string, Promise<Uint8Array>>();
const migrations: string[] = [];
let fleet: Environments;
let receiver: Receiver;

function build(site: GateSite = {}): Promise<Uint8Array> {
  const key = JSON.stringify(site);
  if (!bundles.has(key)) bundles.set(key, bundleCall(join(import.meta.dirname, 'gate-site.ts'), 'gateSite', site));
  return bundles.get(key) as Promise<Uint8Array>;
}

const latest = () => `${commits.length}`.padStart(40, '0');
const head = async () => (await fleet.call('git.list', {}))[0]?.head;
const releases = () =>
  Object.values(fleet.hosts).map(({ agent }) => JSON.parse(agent.read('file:/etc/release') ?? '{}').content);
const openRuns = () => fleet.call('runs.list', { limit: 9, mode: 'apply', outcome: 'running' });
const freeze = () => fleet.call('windows.set', { period: PERIOD });
const thaw = () => fleet.call('windows.remove', { name: PERIOD.name });

async function eventually(check: () => unknown): Promise<void> {
  for (const deadline = performance.now() + 120_000; ; await sleep(30)) {
    try {
      await check();
      return;
    } catch (error) {
      if (performance.now() > deadline) throw error;
    }
  }
}

const reaches = (state: string) =>
  eventually(async () => expect(await head()).toMatchObject({ commit: latest(), state }));
const announced = (notice: object) =>
  eventually(() =>
    expect(receiver.bodies.map((body) => JSON.parse(body))).toContainEqual(expect.objectContaining(notice)),
  );

function push(site: GateSite, state: string): Promise<void> {
  commits.push(site);
  return reaches(state);
}

const follow = (grant: object = {}) =>
  fleet.call('git.follow', {
    ...{ name: 'shop', url: 'git://127.0.0.1/shop', branch: 'main', path: 'site.ts', parameters: {} },
    ...{ everyMs: 1_000, reviewed: false, grants: [{ access: 'operate', ...grant }] },
  });

async function approve(): Promise<void> {
  const [request] = await fleet.call('approvals.list', { open: true, limit: 1 });
  await fleet.call('approvals.approve', { plan: request?.plan, digest: request?.digest });
}

async function applyByHand(site: GateSite): Promise<RunId> {
  const body = await build(site);
  const headers = { authorization: `Bearer ${fleet.controller.operator}` };
  await fleet.controller.ask('PUT', `/blobs/${hashOf(body)}`, { headers, body });
  return fleet.apply(hashOf(body), undefined, { overrideWindow: 'a hotfix' });
}

beforeAll(async () => {
  receiver = await startReceiver();
  const integrations = join(directory, 'integrations.json');
  writeFileSync(
    integrations,
    JSON.stringify({ notifications: [{ name: 'test', type: 'webhook', url: receiver.url }] }),
  );
  const mirror = {
    fetch: async () => ({ repository: null, commit: latest(), tree: latest(), author: 'Ann', dirty: false }),
    build: (commit: string, warn?: (warning: string) => void) => {
      warn?.('site.ts:2: unused');
      return build(commits[Number(commit) - 1]);
    },
    verify: () => Promise.reject(new Error('The commits are not signed')),
  };
  fleet = await Environments.open({
    integrations,
    seams: { mirror, repeat: (_, work, onError) => repeat(100, work, onError) },
  });
  fleet.hosts['prod-1'].agent.behaviour.changed = ({ kind, key }) => kind === 'command' && migrations.push(key);
  await follow();
  await reaches('applied');
});

afterAll(async () => {
  await fleet?.close();
  receiver?.close();
  rmSync(directory, { recursive: true });
});

test("a commit's plan shows the compiler's warnings", async () => {
  const [plan] = await fleet.call('runs.list', { limit: 1, mode: 'plan' });
  const { text } = await fleet.send('runs.events', { run: plan?.run, after: 0, follow: false });
  expect(text).toContain('warning: site.ts:2: unused');
});

test('a commit waits for a freeze without a run, is announced, and is replaced by its revert', async () => {
  await freeze();
  await push({ release: '2', schema: '2' }, 'waiting');
  await announced({ event: 'commit-waiting', commit: latest() });
  expect([await openRuns(), await fleet.call('sites.held', {})]).toMatchObject([
    [],
    [{ cause: 'commit', needsOperator: false }],
  ]);
  await push({}, 'applied');
  expect([releases(), migrations, await fleet.call('sites.held', {})]).toEqual([['1', '1'], ['migrate 1'], []]);
});

test('a hotfix overrides a waiting commit until an operator syncs it, which can also override the freeze', async () => {
  await push({ release: '2' }, 'waiting');
  await applyByHand({ release: '3' });
  await announced({ event: 'commit-dropped', commit: latest() });
  await push({ release: '2' }, 'overridden');
  await fleet.call('git.sync', { name: 'shop', overrideWindow: 'it is urgent' });
  await reaches('applied');
  expect(releases()).toEqual(['2', '2']);
  await push({}, 'waiting');
  await thaw();
  await reaches('applied');
});

test('a run gives up its site if a freeze begins, and continues afterwards', async () => {
  const release = fleet.hosts['prod-1'].agent.hold();
  await fleet.takeMessages();
  await push({ release: '2' }, 'applying');
  await eventually(() => expect(fleet.hosts['prod-1'].received.map(({ type }) => type)).toContain('apply'));
  await freeze();
  release();
  await reaches('waiting');
  expect([await openRuns(), releases()[0]]).toEqual([[], '1']);
  await thaw();
  await reaches('applied');
  expect(releases()).toEqual(['2', '2']);
});

test('neither a freeze nor the commit that replaces it takes a change past its manual gate', async () => {
  await push({ release: '3', manualGate: true }, 'applying');
  await announced({ event: 'run-waiting', run: (await head())?.run });
  const run = (await head())?.run;
  expect((await head())?.why).toContain('manual gate');
  await freeze();
  await eventually(async () =>
    expect((await fleet.call('why', { instance: 'app@staging-1', run })).reasons.join()).toContain('audit'),
  );
  await thaw();
  expect([await openRuns(), releases()]).toMatchObject([[{ run }], ['2', '3']]);
  await push({ release: '3', manualGate: true, schema: '1' }, 'awaiting-approval');
  expect((await head())?.why).toContain('continue an unfinished rollout');
  await push({}, 'applied');
  expect(releases()).toEqual(['1', '1']);
});

test('a commit needs approval to lift a freeze that an operator applied, or to remove a role with data', async () => {
  await applyByHand({ frozen: true });
  await push({ withoutStore: true }, 'awaiting-approval');
  expect((await head())?.why).toMatch(/store@prod-1 would be removed.*lift the freeze "sale"/);
  await applyByHand({});
  await eventually(async () => expect(await fleet.call('approvals.list', { open: true, limit: 1 })).toEqual([]));
});

test('the revert of a migration needs approval, which outlasts an unrelated commit and a freeze', async () => {
  await push({ release: '2', schema: '2' }, 'applied');
  await push({}, 'awaiting-approval');
  const plan = (await head())?.plan;
  await announced({ event: 'approval-requested', plan, why: expect.stringContaining('earlier key 1') });
  await push({}, 'awaiting-approval');
  await freeze();
  await approve();
  await reaches('waiting');
  expect([await openRuns(), migrations]).toEqual([[], ['migrate 1', 'migrate 2']]);
  await thaw();
  await reaches('applied');
  expect([(await head())?.plan, releases(), migrations.at(-1)]).toEqual([plan, ['1', '1'], 'migrate 1']);
});

test('a commit needs approval to bring back a removed role whose migration would run again', async () => {
  await push({ withoutApp: true }, 'applied');
  await push({}, 'awaiting-approval');
  expect((await head())?.why).toContain('earlier key 1');
  await approve();
  await reaches('applied');
});

test('a rollback shows after an unrelated commit, and survives the next commit and new options', async () => {
  await push({ release: '2' }, 'applied');
  const run = (await head())?.run as RunId;
  await push({ release: '2' }, 'applied');
  await fleet.apply(hashOf(await build()), undefined, { intent: { is: 'undo', run } });
  expect((await head())?.state).toBe('rolled-back');
  await push({ release: '2' }, 'rolled-back');
  expect((await follow()).head?.state).toBe('rolled-back');
  expect(releases()).toEqual(['1', '1']);
});

test('a commit that only adds a freeze is offered for approval, and then takes effect', async () => {
  await push({}, 'applied');
  await follow({ approval: true });
  await reaches('unchanged');
  await push({ frozen: true }, 'awaiting-approval');
  await approve();
  await reaches('applied');
  await push({ frozen: true, release: '2', renamed: true, withoutStore: true }, 'awaiting-approval');
  await approve();
  await reaches('waiting');
  expect([releases(), (await fleet.call('site.history', { site: 'shop', limit: 2 })).versions]).toMatchObject([
    ['1', '1'],
    [{ state: 'not-applied' }, { state: 'deployed' }],
  ]);
  expect((await fleet.controller.inStore(rolesOfHosts)).get('prod-1')).toEqual(['app', 'store']);
  expect(await fleet.call('jobs.list', {})).toMatchObject([{ use: 'app', key: '1' }]);
});

test('a commit cannot be approved once its revert has been pushed', async () => {
  await push({ release: '2' }, 'awaiting-approval');
  const [request] = await fleet.call('approvals.list', { open: true, limit: 1 });
  commits.push({ frozen: true });
  await expect(fleet.call('approvals.approve', { plan: request?.plan, digest: request?.digest })).rejects.toThrow(
    'withdrawn',
  );
});

test('a rollback after a destroy warns that its migration will run', async () => {
  await fleet.call('git.unfollow', { name: 'shop' });
  await fleet.apply(hashOf(await build()), undefined, { intent: { is: 'destroy' } });
  const { run } = await fleet.call('site.rollback', { site: 'shop', version: 1, limit: null });
  expect(await fleet.events(run)).toContainEqual(
    expect.objectContaining({ note: expect.stringContaining('warning: the job app.migrate has no record') }),
  );
});
