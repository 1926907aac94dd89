import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { dataProgram, defineRole, defineSite, installStartGuards } from '@rolecall/roles';
import { evaluate } from '@rolecall/roles/testing';
import { fakeNode } from '../testing/fake-node.ts';

const node = fakeNode();
const at = (name: string): string => join(node.folder, name);
const nameOf = (day: number, owner = 'own'): string => `rolecall-2026010${day}-000000-${owner}`;
let snapshots: readonly string[];
let settings: Record<string, string | null>;

/** Returns the SDK's program. Its retention does not depend on the role. */
function dataProgramText(): string {
  const name = 'elasticsearch';
  const data = () => ({ name, unit: 'elasticsearch.service', paths: ['/data'] });
  const role = defineRole({ name, data, resources: () => [installStartGuards()] });
  const call = evaluate(defineSite({ name: 'test', hosts: { a: {} }, use: () => void role.on(['a']) }));
  const peers = [{ name: 'a', address: '10.0.0.1', labels: {}, facts: {} }];
  const resources = call({ call: 'resources', use: name, params: {}, peers, record: null, decided: {}, host: 'a' });
  const files = resources as unknown as readonly { key: string; params: { content: string } }[];
  return files.find(({ key }) => key === dataProgram(name))?.params.content ?? '';
}

beforeEach(() => {
  snapshots = [];
  settings = {};
  const text = dataProgramText().replaceAll(/\/var\/lib|\/usr\/local\/sbin/g, node.folder);
  writeFileSync(at('rolecall-data-elasticsearch'), text, { mode: 0o755 });
  writeFileSync(at('rolecall-guard-elasticsearch'), '#!/bin/sh\n', { mode: 0o755 });
});

/** Adds a backup, prunes with `keep: 2`, and returns the warnings. */
async function backUp(day: number, documents = 100): Promise<string> {
  const snapshot = nameOf(day);
  snapshots = [...snapshots, snapshot];
  const listed = snapshots.map((name) => ({ snapshot: name, state: 'SUCCESS' }));
  node.answers['GET /_snapshot/backups/_all'] = JSON.stringify({ snapshots: listed });
  node.answers['GET /_cluster/settings'] = JSON.stringify({ persistent: settings });
  for (const name of snapshots) node.answers[`DELETE /_snapshot/backups/${name}`] = '{}';
  const manifest = `format 1\nidentity Own\ncount documents ${documents}\n`;
  const backup = { snapshot, manifest, repository: { name: 'backups' }, cluster: { uuid: 'Own' } };
  writeFileSync(at('backup'), JSON.stringify(backup));
  const result = await node.snapshots('prune', { keep: 2, file: at('backup') });
  expect(result).toMatchObject({ exitCode: 0, stderr: expect.any(String) });
  for (const request of node.put.splice(0)) Object.assign(settings, JSON.parse(request.replace(/^\S+/, '')).persistent);
  snapshots = snapshots.filter((name) => !result.stdout.includes(`deleted the old snapshot ${name}`));
  return result.stderr;
}

test('counts only backups that the controller has, and deletes only older ones of this cluster', async () => {
  snapshots = ['by-hand', nameOf(0, 'other')];
  await backUp(1);
  await backUp(2);
  snapshots = [...snapshots, nameOf(3)];
  settings['cluster.metadata.rolecall_unstored'] = `${nameOf(3)},${nameOf(4)}`;
  expect(await backUp(4)).toBe('');
  expect(snapshots).toEqual(['by-hand', nameOf(0, 'other'), nameOf(2), nameOf(3), nameOf(4)]);
  await backUp(5);
  expect(snapshots.slice(2)).toEqual([nameOf(4), nameOf(5)]);
});

test('holds the last backup before a loss of documents, also on another node, until it is released', async () => {
  await backUp(1);
  await backUp(2, 3);
  await backUp(3, 3);
  rmSync(at('rolecall-elasticsearch-retention'), { recursive: true });
  const warning = await backUp(4, 3);
  expect([snapshots, warning]).toEqual([[nameOf(1), nameOf(3), nameOf(4)], expect.stringContaining('much smaller')]);
  await node.run(/run on the host: (.*)\] \[code: backup_held\]/.exec(warning)?.[1]?.split(' ') ?? []);
  await backUp(5, 3);
  expect(snapshots).toEqual([nameOf(4), nameOf(5)]);
});

test('holds the last backup that an older copy of the cluster does not know', async () => {
  await backUp(1);
  const older = { ...settings };
  await backUp(2);
  settings = older;
  await backUp(3);
  await backUp(4);
  expect(snapshots).toContain(nameOf(2));
});
