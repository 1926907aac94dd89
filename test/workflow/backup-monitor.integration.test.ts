import { createHash } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Sha256 } from '@rolecall/protocol';
import { withBackup } from '@rolecall/protocol/backups/choose-backup';
import { localCopiesPath } from '@rolecall/protocol/backups/local-copies';
import { type BackupPart, backupReportPath } from '@rolecall/protocol/backups/record';
import { openStorage } from '@rolecall/roles/backup-repository';
import { addArtifact } from '../../packages/controller/src/store/content/artifacts.ts';
import { commit } from '../../packages/controller/src/store/core/commit.ts';
import { examineBackups } from '../../packages/protocol/src/problems/backups.ts';
import { writeOwner } from '../../packages/roles/src/backups/repository/owner.ts';
import { Environments, STAGING } from '../access/environments.ts';
import { until } from '../fleet/harness/fleet.ts';
import { answerWith, HOUR_MS, partAt, uploadWith } from './backup-site.ts';
import { type Receiver, startReceiver } from './receiver.ts';

const DAY_MS = 24 * HOUR_MS;
const firstDue = (Math.floor(Date.now() / HOUR_MS) + 6) * HOUR_MS;
const schedule = new Date(firstDue).toISOString().slice(11, 16);
const directory = mkdtempSync(join(tmpdir(), 'rolecall-backups-'));
const files = new Map<string, string>();
const loops: ((signal: AbortSignal) => Promise<void>)[] = [];
const tasks: Promise<void>[] = [];
let now = Date.now();
let parts: readonly BackupPart[] = [];
let owner = '';
let fleet: Environments;
let webhook: Receiver;
let s3: Receiver;

function serveCatalog({ pathname, searchParams }: URL): string {
  const keyOf = ({ id, host }: BackupPart) => `shop/ledger/catalog/${id}.${host}.json`;
  const prefix = searchParams.get('prefix');
  const keys = [...parts.map(keyOf), 'shop/ledger/restic/snapshots/abcdef01'].filter((key) =>
    key.startsWith(prefix ?? ''),
  );
  if (prefix !== null) return `<IsTruncated>false</IsTruncated>${keys.map((key) => `<Key>${key}</Key>`).join('')}`;
  const part = parts.find((other) => pathname.endsWith(keyOf(other)));
  return part === undefined ? owner : JSON.stringify(part);
}

beforeAll(async () => {
  [webhook, s3] = await Promise.all([startReceiver(), startReceiver()]);
  s3.reply = serveCatalog;
  const integrations = join(directory, 'integrations.json');
  writeFileSync(integrations, JSON.stringify({ notifications: [{ name: 'ops', type: 'webhook', url: webhook.url }] }));
  fleet = await Environments.open({
    integrations,
    now: () => now,
    seams: {
      repeat(_, work) {
        loops.push(work);
        return async () => {};
      },
      runTask(work) {
        const task = work();
        tasks.push(task);
        return task;
      },
    },
  });
  fleet.hosts['staging-1'].agent.behaviour.answer = answerWith(files);
  await fleet.call('secrets.set', { name: 'backups/shop/ledger/id', value: btoa('cluster-id') });
  await fleet.call('secrets.set', { name: 'backups/shop/ledger/key', value: btoa('cluster-key') });
  await writeOwner(openStorage({ type: 'directory', path: directory }, 'ledger'), 'cluster-id', 'cluster-key');
  owner = readFileSync(join(directory, 'ledger/cluster.json'), 'utf8');
});
afterAll(async () => {
  await fleet?.close();
  webhook?.close();
  s3?.close();
  rmSync(directory, { recursive: true });
});

async function runAt(time: number): Promise<void> {
  now = time;
  for (const loop of loops) await loop(new AbortController().signal);
  await Promise.all(tasks.splice(0));
}

async function notices(count: number): Promise<readonly object[]> {
  await until('the notices have arrived', async () => {
    await runAt(now);
    return webhook.bodies.length >= count;
  });
  return webhook.bodies.map((body) => JSON.parse(body));
}

const list = () => fleet.call('backups.list', { use: 'ledger' });
const kinds = async () => (await list()).uses.flatMap(({ problems }) => problems.map(({ kind }) => kind));
const repository = () => ({ type: 's3', endpoint: s3.url, bucket: 'backups', accessKey: 'shop', secretKey: 's3/key' });

test('copies on the host do not count, and a first backup that is not due only warns', async () => {
  files.set(localCopiesPath('ledger'), 'format\t1\ncopy\tmonday\t1700000000\t10\t\n');
  await fleet.apply(await uploadWith(fleet, { repository: repository(), schedule }));
  await runAt(firstDue + HOUR_MS / 2);
  const { backups, uses } = await list();
  expect(backups).toMatchObject([{ id: 'monday', storage: 'host', members: ['staging-1'] }]);
  expect(examineBackups({ backups, uses })).toMatchObject({
    findings: [],
    warnings: [{ what: expect.stringContaining('only copies') }],
  });
  files.clear();
});

test('a backup that hangs becomes late, and each late or failed backup is announced once', async () => {
  const hangFor = (hours: number) => {
    parts = [partAt(firstDue, { state: 'running', updated: firstDue + hours * HOUR_MS })];
    return runAt(firstDue + hours * HOUR_MS);
  };
  await hangFor(2);
  expect(await kinds()).toEqual(['missing']);
  await hangFor(13);
  await hangFor(14);
  const headers = { authorization: `Bearer ${fleet.controller.operator}` };
  const { text } = await fleet.controller.ask('GET', '/metrics', { headers });
  expect(text).toContain('rolecall_backup_problems{site="shop",use="ledger",kind="late"} 1');
  const { backups, uses } = await list();
  expect(examineBackups({ backups, uses }).findings).toMatchObject([{ what: expect.stringContaining('is late') }]);
  expect(examineBackups({ backups, uses: uses.map((use) => ({ ...use, configured: false })) }).findings).toEqual([]);

  await runAt(now + HOUR_MS);
  await runAt(now + HOUR_MS);
  parts = [...parts, partAt(now)];
  expect(await kinds()).toEqual([]);
  await runAt(firstDue + DAY_MS + 2 * HOUR_MS);
  expect(await notices(3)).toMatchObject([
    { event: 'backup-late', site: 'shop', use: 'ledger', why: expect.stringContaining('still running') },
    { event: 'backup-failed', why: expect.stringContaining(partAt(firstDue).id) },
    { event: 'backup-late', why: expect.stringContaining('none is known') },
  ]);
});

test("the controller runs the site's drill", async () => {
  await fleet.apply(await uploadWith(fleet, { repository: repository(), drill: { schedule, on: ['prod-1'] } }));
  await runAt(now + HOUR_MS);
  await runAt(firstDue + 2 * DAY_MS);
  const schedules = await fleet.call('schedules.list', {});
  expect(schedules).toMatchObject([{ task: { is: 'drill' }, last: { outcome: 'changed' } }]);
  expect((await list()).backups[0]?.drilled).toEqual(expect.any(Number));
  await expect(fleet.call('schedules.remove', { name: schedules[0]?.name })).rejects.toThrow('Change it there');
});

test('a failed drill is a problem, although an earlier one passed', async () => {
  fleet.hosts['prod-1'].agent.behaviour.fault = (assignment) =>
    assignment.includes('read-repository') ? { code: 'command_failed', message: 'a pack is damaged' } : undefined;
  await runAt(firstDue + 3 * DAY_MS);
  expect(await kinds()).toContain('drill-failed');
});

test("a host's report does not hide that the bucket is gone", async () => {
  const report = { format: 1, location: `${s3.url}/backups/shop/ledger`, listed: now, parts };
  files.set(backupReportPath('ledger'), JSON.stringify(report));
  Object.assign(s3, { status: 404, reply: () => '<Code>NoSuchBucket</Code>' });
  expect((await list()).uses[0]?.problems[0]).toMatchObject({
    kind: 'stale',
    message: expect.stringContaining('no such bucket'),
  });
});

test('without a repository, the controller backs up to its disk, and keeps held and earlier manual backups', async () => {
  const upload = async (version: string, size: number): Promise<Sha256> => {
    const sha256 = createHash('sha256').update(version).digest('hex') as Sha256;
    const file = { sha256, name: 'ledger.backup', version, size, added: Date.now(), operator: 'host staging-1' };
    await fleet.controller.inStore((database) => commit(database, addArtifact(file)));
    return sha256;
  };
  // By the test's clock, the repository's backups would be newer than these uploads.
  parts = [];
  Object.assign(s3, { status: 200, reply: serveCatalog });
  let from = await upload('20200101-000000-older', 1000);
  await fleet.apply(await uploadWith(fleet, { schedule, keep: 2 }));
  await runAt(now + HOUR_MS);
  for (const [day, size] of [1001, 1002, 13, 14, 15, 16].entries()) {
    await runAt(firstDue + (4 + day) * DAY_MS);
    from = await upload((await list()).backups[0]?.id ?? '', size);
  }
  await runAt(now + HOUR_MS);
  const lower = await uploadWith(fleet, { schedule, keep: 1 });
  expect(JSON.stringify(await fleet.events(await fleet.plan(lower)))).toContain('drops from 2 to 1');
  await fleet.apply(lower);
  await runAt(now + HOUR_MS);
  expect((await list()).backups).toMatchObject([
    { bytes: 16, storage: 'controller', state: 'complete', scheduled: true },
    { bytes: 15 },
    { bytes: 13, held: null },
    { bytes: 1002, held: expect.stringContaining('much smaller') },
    { bytes: 1000, scheduled: false },
  ]);
  const { artifacts } = await fleet.call('artifacts.list', {});
  expect(await withBackup({ artifacts, list }, 'ledger', 'latest', {})).toEqual({ from });
});

test("a limited operator's site gets no schedules", async () => {
  const token = await fleet.token('staging', { access: 'operate', where: STAGING });
  await fleet.apply(await uploadWith(fleet, { schedule, drill: { schedule, on: ['prod-1'] } }), token);
  await runAt(now + HOUR_MS);
  expect(await fleet.call('schedules.list', {})).toEqual([]);
  expect(await kinds()).toContain('schedule');
});
