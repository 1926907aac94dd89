import { execFile } from 'node:child_process';
import { mkdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { withBackup } from '@rolecall/protocol/backups/choose-backup';
import { backupReportPath } from '@rolecall/protocol/backups/record';
import { openStorage } from '@rolecall/roles/backup-repository';
import { writeOwner } from '../../packages/roles/src/backups/repository/owner.ts';
import { Environments, STAGING } from '../access/environments.ts';
import { answerWith, HOUR_MS, partAt, uploadWith, writeParts } from './backup-site.ts';

const CLI = join(import.meta.dirname, '../../packages/controller/bin/controller.js');
const files = new Map<string, string>();
const held = partAt(Date.now() - 3 * HOUR_MS, { held: 'the next backup is from another data set' });
const complete = partAt(Date.now() - 2 * HOUR_MS);
const killed = partAt(Date.now() - HOUR_MS, { state: 'running' });
let fleet: Environments;
let path: string;

beforeAll(async () => {
  fleet = await Environments.open({ seams: { repeat: () => async () => {} } });
  path = join(fleet.controller.folder, 'repository');
  fleet.hosts['staging-1'].agent.behaviour.answer = answerWith(files);
  writeParts(path, held, complete, killed);
});
afterAll(() => fleet?.close());

const upload = (keep = 7) => uploadWith(fleet, { repository: { type: 'directory', path }, keep });
const list = () => fleet.call('backups.list', { use: 'ledger' });
const choose = (from: string) => withBackup({ artifacts: [], list }, 'ledger', from, {});
const kinds = async () => (await list()).uses.flatMap(({ problems }) => problems.map(({ kind }) => kind));

async function controller(...args: readonly string[]): Promise<string> {
  const env = { ...process.env, NODE_OPTIONS: '' };
  const { stdout, stderr } = await promisify(execFile)(
    process.execPath,
    [CLI, '--data', fleet.controller.data, ...args],
    { env },
  );
  return stdout + stderr;
}

test("the controller does not open the repository of a limited operator's site", async () => {
  const token = await fleet.token('staging', { access: 'operate', where: STAGING, secrets: ['backups/*'] });
  const bundle = await upload(3);
  const unknown = { backups: [], uses: [{ problems: [{ kind: 'unknown' }] }] };
  expect(await fleet.call('backups.ofSite', { bundle }, token)).toMatchObject(unknown);
  await fleet.apply(bundle, token);
  expect(await list()).toMatchObject(unknown);
  await expect(choose('latest')).rejects.toThrow('limited rights');
});

test('lists the repository of a site that is not applied', async () => {
  expect((await fleet.call('backups.ofSite', { bundle: await upload() })).backups).toMatchObject([
    { id: killed.id, state: 'failed', bytes: null, error: 'staging-1: it was interrupted' },
    { id: complete.id, state: 'complete', storage: 'repository', bytes: 2048, sentBytes: 512, scheduled: true },
    { id: held.id, held: held.held, drilled: null },
  ]);
});

test('--from selects only complete backups', async () => {
  await fleet.apply(await upload());
  expect(await choose('latest')).toEqual({ from: complete.id, 'part-1': 'staging-1' });
  await expect(choose(killed.id)).rejects.toThrow('is not complete');
  await expect(choose('20200101-000000-timer')).rejects.toThrow('has no backup');
});

test('--from latest is refused if a previous repository has a newer, unlisted backup', async () => {
  const other = `${path}-other`;
  writeParts(other, held);
  const unlisted = partAt(complete.started + 2000);
  writeParts(path, unlisted);
  await fleet.apply(await uploadWith(fleet, { repository: { type: 'directory', path: other } }));
  await expect(choose('latest')).rejects.toThrow(`is in another repository: ${path}/shop/ledger`);
  expect((await list()).uses[0]?.problems).toContainEqual(expect.objectContaining({ backup: unlisted.id }));
  expect(await choose(held.id)).toMatchObject({ from: held.id });
  rmSync(join(other, `shop/ledger/catalog/${held.id}.staging-1.json`));
  rmSync(join(path, `shop/ledger/catalog/${unlisted.id}.staging-1.json`));
  await fleet.apply(await upload());
  expect(await choose('latest')).toMatchObject({ from: complete.id });
});

test('a passed drill is listed, and stored in the repository', async () => {
  const output = await controller('drill', 'ledger', '--from', 'latest', '--on', 'prod-1', '--yes');
  expect(output).toMatch(/uses the backup .*-timer, taken on .* UTC \(2/);
  expect(output).toContain(`to use that one, pass --from ${held.id}`);
  expect(await controller('backups', 'ledger')).toMatch(/-timer +2 h +2.* complete +repository +\d+ s ago/);
  const { at } = JSON.parse(readFileSync(join(path, `shop/ledger/drills/${complete.id}.json`), 'utf8'));
  expect((await list()).backups.map(({ drilled }) => drilled)).toEqual([null, at, null]);
});

test('the key of stored backups is replaced or removed only with force', async () => {
  const name = 'backups/shop/ledger/key';
  const { value } = await fleet.call('secrets.show', { name });
  await writeOwner(openStorage({ type: 'directory', path }, 'shop/ledger'), 'another cluster', atob(value));
  expect(await kinds()).toEqual(['failed', 'held', 'foreign']);
  await expect(fleet.call('secrets.remove', { name: 'backups/shop/ledger/id' })).rejects.toThrow('--force');
  await expect(fleet.call('secrets.remove', { name })).rejects.toThrow('--force');
  await expect(fleet.call('secrets.set', { name, value: btoa('other') })).rejects.toThrow('--force');
  await fleet.call('secrets.set', { name, value: btoa('other'), force: true });
  expect(await kinds()).toContain('wrong-key');
  expect(await fleet.call('secrets.set', { name, value })).toEqual({ version: 3 });
  await fleet.call('secrets.remove', { name, force: true });
  expect(await kinds()).toContain('wrong-key');
  await fleet.call('secrets.set', { name, value });
  expect(await kinds()).not.toContain('wrong-key');
});

test('a limited token sees nothing of other hosts', async () => {
  const token = await fleet.token('production', { access: 'view', where: 'host = prod-1' });
  expect(await fleet.call('backups.list', {}, token)).toEqual({ backups: [], uses: [] });
  await expect(fleet.call('backups.list', { use: 'ledger' }, token)).rejects.toThrow('all of its hosts');
});

test('names the members that an apply with --limit left with other settings', async () => {
  async function mixedAfter(name: string, revision: string, limit: string | null) {
    await fleet.apply(await fleet.upload('backed-up-pair', { path: `${path}-${name}`, revision }), undefined, {
      limit,
    });
    const { uses } = await fleet.call('backups.list', { use: 'pair' });
    return uses[0]?.problems.find(({ kind }) => kind === 'mixed')?.message;
  }
  await mixedAfter('old', 'one', null);
  expect(await mixedAfter('new', 'two', 'host = staging-1')).toContain('has not been applied to prod-1,');
  expect(await mixedAfter('new', 'three', 'host = prod-1')).toBeUndefined();
});

test('an empty mount point makes the list stale, not empty', async () => {
  renameSync(path, `${path}-unmounted`);
  mkdirSync(path);
  expect([(await list()).backups.length, await kinds()]).toEqual([3, expect.arrayContaining(['stale'])]);
  files.set(backupReportPath('ledger'), '{"format":1,"parts":[{}]}');
  await expect(choose('latest')).rejects.toThrow('is damaged');
});

test("a host's large report replaces the repository, and outlives the host", async () => {
  const parts = Array.from({ length: 900 }, (_, index) => partAt(complete.started - index * HOUR_MS));
  const failure = { id: killed.id, at: killed.started, message: 'the repository is full' };
  const report = { format: 1, location: `${path}/shop/ledger`, listed: Date.now(), parts, failure };
  files.set(backupReportPath('ledger'), JSON.stringify(report));
  const { backups } = await list();
  expect([backups.length, backups[0]?.error]).toEqual([901, 'staging-1: the repository is full']);
  expect(await choose('latest')).toMatchObject({ from: complete.id });

  await fleet.call('hosts.revoke', { host: 'staging-1' });
  expect(await choose(parts[800]?.id ?? '')).toMatchObject({ 'part-1': 'staging-1' });
  await expect(choose('latest')).rejects.toThrow('cannot tell which backup');
});
