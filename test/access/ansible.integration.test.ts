import type { Grant, InstanceId, LockName, RunId, Sha256 } from '@rolecall/protocol';
import { commit } from '../../packages/controller/src/store/core/commit.ts';
import { claimLocks, keepLocks } from '../../packages/controller/src/store/runs/locks.ts';
import { FastClock } from '../../packages/controller/src/testing/pruning.ts';
import { Environments, planRequest, STAGING } from './environments.ts';

const seams = { ansibleSilenceMs: 60_000 };
const title = 'ansible-playbook site.yml';
const recap = { failed: [], unreachable: [] };
let fleet: Environments;
let bundle: Sha256;
let applied: RunId;

beforeAll(async () => {
  fleet = await Environments.open({ seams });
  bundle = await fleet.upload('production');
  applied = await fleet.apply(bundle);
}, 120_000);
afterAll(() => fleet?.close());

async function startOn(hosts: readonly string[], token?: string, overrideWindow?: string): Promise<RunId> {
  const { run } = await fleet.call('ansible.start', { title, overrideWindow }, token);
  await fleet.call('ansible.reserve', { run, hosts }, token);
  return run;
}

const finish = (run: RunId, token?: string) => fleet.call('ansible.finish', { run, exitCode: 0, recap }, token);
const lastEvent = async (run: RunId) => (await fleet.events(run)).at(-1);
const audited = async (subject: string) =>
  (await fleet.call('audit.list', { limit: 10, subject })).map((entry) => `${entry.verb} ${entry.subject}`).sort();
const report = (run: RunId, host: string, outcome: string, token?: string) => {
  const results = [{ host, outcome, task: 'Install', file: 'site.yml', line: 3, durationMs: 1 }];
  return fleet.call('ansible.report', { run, offset: 0, results }, token);
};

async function freeze(site: string | null): Promise<void> {
  const period = { is: 'freeze', name: 'sale', site, timeZone: 'UTC' };
  await fleet.call('windows.set', { period: { ...period, from: '2020-01-01T00:00', until: '2099-01-01T00:00' } });
}

test.each<[string, Grant, string]>([
  ['viewer', { access: 'view' }, 'running Ansible requires operate'],
  ['junior', { access: 'operate', approval: true }, 'not allowed to call command.run'],
  ['deployer', { access: 'operate', verbs: ['runs.*'] }, 'not allowed to call command.run'],
  ['stager', { access: 'operate', where: STAGING }, 'no permission for running Ansible on prod-1'],
])('refuses the token %s', async (name, grant, message) => {
  await expect(startOn(['staging-1', 'prod-1'], await fleet.token(name, grant))).rejects.toThrow(message);
  expect(await fleet.call('runs.list', { limit: 1, outcome: 'running' })).toEqual([]);
});

test('audits the run, and stores a repeated report once', async () => {
  const run = await startOn(['prod-1', 'not-enrolled']);
  await report(run, 'prod-1', 'changed');
  await report(run, 'prod-1', 'changed');
  await finish(run);
  expect((await fleet.events(run)).filter(({ event }) => event === 'reported')).toHaveLength(1);
  expect(await fleet.call('runs.list', { limit: 1 })).toMatchObject([{ run, kind: 'ansible', outcome: 'changed' }]);
  expect(await audited(run)).toEqual([`ansible.reserve prod-1 (run ${run})`, `ansible.start ${title} (run ${run})`]);
});

test('a limited token sees its own run, and can neither see nor use one on other hosts', async () => {
  const token = await fleet.token('limited', { access: 'operate', where: STAGING });
  const [own, other] = [await startOn(['staging-1'], token), await startOn(['prod-1'])];
  await report(own, 'localhost', 'ok', token);
  expect(await fleet.call('runs.list', { limit: 10 }, token)).toMatchObject([{ run: own }]);
  await expect(fleet.events(other, token)).rejects.toThrow(/no permission .* on \d of the hosts involved/);
  await expect(finish(other, token)).rejects.toThrow('belongs to another operator');
  await Promise.all([finish(own, token), finish(other)]);
});

test('refuses the hosts of a frozen site, and audits both the refusal and an override', async () => {
  await freeze('production');
  await expect(startOn(['staging-1', 'prod-1'])).rejects.toThrow('on prod-1: the freeze "sale"');
  expect(await audited('the freeze "sale"')).toEqual([expect.stringMatching(/^ansible.refused /)]);
  await finish(await startOn(['staging-1']));
  const run = await startOn(['prod-1'], undefined, 'urgent fix');
  await finish(run);
  expect(await audited(run)).toContain(`window.override urgent fix (run ${run})`);
  await fleet.call('windows.remove', { name: 'sale' });
});

test('checks each host at its first contact, even if it was never announced', async () => {
  const token = await fleet.token('delegator', { access: 'operate', where: STAGING });
  const [limited, run] = [await startOn([], token), await startOn(['staging-1'])];
  const request = { process: 'p', stdoutAt: 0, stderrAt: 0, start: { command: 'id', user: 'root', tty: false } };
  const refusal = async (id: RunId, host: string, by?: string) =>
    (await fleet.send('ansible.exchange', { run: id, host, request }, by)).error?.code;
  await fleet.takeMessages();
  expect(await refusal(limited, 'prod-1', token)).toBe('not_allowed');
  expect(await refusal(limited, 'staging-1', token)).toBe('host_busy');
  expect(await refusal(run, 'staging-1', token)).toBe('not_allowed');
  await freeze(null);
  expect(await refusal(run, 'staging-1')).toBe('window_closed');
  await fleet.call('windows.remove', { name: 'sale' });
  await Promise.all([finish(limited, token), finish(run)]);
  expect(await refusal(run, 'staging-1')).toBe('run_ended');
  expect(await fleet.takeMessages()).toEqual({ 'staging-1': [], 'prod-1': [] });
});

test.each(['host:prod-1:heavy', 'cluster:prod-app:schema'])('refuses a host under the lock %s', async (name) => {
  const by = { site: 'production', run: applied, term: 1, holder: 'prod-app.migrate@-' as InstanceId };
  await fleet.controller.inStore((store) =>
    commit(store, claimLocks(by, [name as LockName]), keepLocks(applied, by.holder)),
  );
  await expect(startOn(['prod-1'])).rejects.toThrow(`holds ${name}`);
  await finish(await startOn(['staging-1']));
  await fleet.call('locks.release', { name });
});

test('a playbook and an apply keep each other off a host', async () => {
  const { agent } = fleet.hosts['prod-1'];
  agent.alter('file:/etc/app/note');
  const apply = planRequest(bundle, { mode: 'apply', plan: await fleet.plan(bundle) });
  const playbook = await startOn(['prod-1']);
  await expect(fleet.call('runs.start', apply)).rejects.toThrow(`changing prod-1 in run ${playbook}`);
  await expect(startOn(['prod-1'])).rejects.toThrow(`changing prod-1 in run ${playbook}`);
  await finish(playbook);
  const paused = Promise.withResolvers<void>();
  agent.behaviour.pause = () => paused.promise;
  const { run } = await fleet.call('runs.start', apply);
  await expect(startOn(['prod-1'])).rejects.toThrow(`changing prod-1 in run ${run}`);
  paused.resolve();
  await fleet.succeeded(run);
});

test('a cancelled run gets no more hosts, and a second cancellation ends it', async () => {
  const run = await startOn(['prod-1']);
  await expect(fleet.call('runs.pause', { run })).rejects.toThrow('cannot be paused');
  await fleet.call('runs.cancel', { run });
  expect(await report(run, 'prod-1', 'ok')).toEqual({ cancelled: true });
  await expect(fleet.call('ansible.reserve', { run, hosts: ['staging-1'] })).rejects.toThrow('was cancelled');
  await fleet.call('runs.cancel', { run });
  expect(await lastEvent(run)).toMatchObject({ outcome: 'cancelled' });
});

test('a cancelled run can hang up on its processes, but cannot start one', async () => {
  // This host is offline, so that error shows that a request was admitted.
  const [run, host] = [await startOn([]), 'prod-spare'];
  const start = { command: 'id', user: 'root', tty: false };
  const errorOf = async (fields: object) =>
    (
      await fleet.send('ansible.exchange', {
        run,
        host,
        request: { process: 'p', stdoutAt: 0, stderrAt: 0, ...fields },
      })
    ).error?.code;
  expect(await errorOf({ start })).toBe('offline');
  await fleet.call('runs.cancel', { run });
  expect(await errorOf({ hangUp: true })).toBe('offline');
  expect(await errorOf({ hangUp: true, start })).toBe('run_ended');
  await finish(run);
  expect(await lastEvent(run)).toMatchObject({ outcome: 'cancelled' });
});

test('a run whose token is revoked fails, and releases its hosts', async () => {
  const token = await fleet.token('leaver', { access: 'operate' });
  const run = await startOn(['prod-1'], token);
  seams.ansibleSilenceMs = 500;
  await report(run, 'prod-1', 'ok', token);
  await fleet.call('tokens.revoke', { name: 'leaver' });
  expect((await fleet.events(run)).slice(-2)).toMatchObject([{ outcome: 'unknown' }, { fault: { code: 'abandoned' } }]);
  seams.ansibleSilenceMs = 60_000;
  await finish(await startOn(['prod-1']));
});

test('a failed run leaves sites, versions and drift alone, and cannot be rolled back or resumed', async () => {
  const read = () =>
    Promise.all([
      fleet.call('sites.list', {}),
      fleet.call('site.versions', { site: 'production' }),
      fleet.call('drift.list', {}),
    ]);
  const before = await read();
  const run = await startOn(['prod-1']);
  await fleet.call('ansible.finish', { run, exitCode: 2, recap: { ...recap, failed: ['prod-1'] } });
  expect(await read()).toEqual(before);
  await expect(fleet.plan(bundle, undefined, { intent: { is: 'undo', run } })).rejects.toThrow('cannot be rolled back');
  await expect(fleet.plan(bundle, undefined, { resumes: run })).rejects.toThrow(run);
});

test('refuses a host whose site declares a freeze', async () => {
  await fleet.apply(await fleet.upload('frozen'), undefined, { overrideWindow: 'first install' });
  await expect(startOn(['staging-1'])).rejects.toThrow('the freeze "audit"');
});

test('a restart of the controller fails the run, and releases its hosts', async () => {
  const run = await startOn(['prod-1']);
  await fleet.controller.stop();
  await fleet.controller.start();
  expect(await lastEvent(run)).toMatchObject({ outcome: 'failed', fault: { code: 'restarted' } });
  await expect(report(run, 'prod-1', 'ok')).rejects.toThrow('has ended');
  await finish(await startOn(['prod-1']));
});

test('such runs can be backed up, and are pruned', async () => {
  const headers = { authorization: `Bearer ${fleet.controller.operator}` };
  expect((await fleet.controller.ask('GET', '/data', { headers })).status).toBe(200);
  await fleet.call('data.retain', { keepMs: 30 * 86_400_000 });
  using clock = new FastClock();
  clock.advanceDays(31);
  await fleet.call('data.prune', {});
  expect(await fleet.call('runs.list', { limit: 100, kind: 'ansible' })).toEqual([]);
});
