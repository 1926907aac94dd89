import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { RunRow } from '@rolecall/protocol';
import { LiveFleet } from '../../browser/live-fleet.ts';
import { ensureAnsible } from '../install.ts';

const PASSWORD = 'correct-horse-battery';
let fleet: LiveFleet;

beforeAll(async () => {
  ensureAnsible();
  fleet = await LiveFleet.open(['staging-1', 'prod-1']);
  cpSync(import.meta.dirname, fleet.live.folder, { recursive: true });
}, 600_000);
afterAll(() => fleet?.close());

const play = (file: string) => fleet.run('ansible-playbook', '-i', 'hosts.ini', '-e', `password=${PASSWORD}`, file);

const filesWith = (text: string): readonly string[] =>
  readdirSync(fleet.live.data, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && readFileSync(join(entry.parentPath, entry.name)).includes(text))
    .map(({ name }) => name);

test('lists the tasks of each host, and stores no values', async () => {
  const { code, stdout, stderr } = await play('site.yml');
  expect(stderr).not.toMatch(/callback/i);
  expect([code, stdout.includes(PASSWORD)]).toEqual([2, true]);
  const shown = (await fleet.run('runs', 'show')).stdout;
  for (const line of [
    'ansible-playbook site.yml\n',
    'task Log in with {{ password }}  site.yml:4:1  changed',
    'task fail (failure ignored)  site.yml:10:1  ok',
    'task Delegated (for staging-1)  site.yml:16:1  ok',
    'task Preview (would change)  site.yml:20:1  ok',
    'task Never  site.yml:32:1  skipped',
    'failed ansible@prod-1 task Broken',
    'staging-1  changed=1',
  ])
    expect(shown).toContain(line);
  expect(filesWith('Log in with')).not.toEqual([]);
  expect(filesWith(PASSWORD)).toEqual([]);
}, 120_000);

test('a busy host in a later play stops a playbook before its first task, and `runs cancel` stops Ansible', async () => {
  const reservations = async () =>
    (await fleet.live.call<unknown[]>('audit.list', { limit: 10, verb: 'ansible.reserve' })).length;
  const before = await reservations();
  const waiting = play('wait.yml');
  for (let attempt = 0; attempt < 600 && (await reservations()) === before; attempt++) await sleep(100);
  const [{ run }] = await fleet.live.call<[RunRow]>('runs.list', { limit: 1 });
  const refused = await play('site.yml');
  await fleet.live.call('runs.cancel', { run });
  expect(refused).toMatchObject({ code: 1, stderr: expect.stringContaining(`changing prod-1 in run ${run}`) });
  expect(refused.stdout).not.toContain('TASK');
  expect(await waiting).toMatchObject({ code: 1, stderr: expect.stringContaining('was cancelled') });
  expect(await fleet.live.call('runs.list', { limit: 2 })).toMatchObject([
    { outcome: 'failed' },
    { outcome: 'cancelled' },
  ]);
}, 90_000);
