import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { defineSite, z } from '@rolecall/roles';
import { evaluate } from '@rolecall/roles/testing';
import { emptyStarts } from './change.ts';
import { dataCommand } from './data.ts';
import { defineServiceSet } from './define.ts';
import { dataOf, guardName } from './guard.ts';
import type { AnySet } from './set.ts';

const services = { front: {}, index: { keepsData: true }, store: { keepsData: true } };
const setNamed = (name: string) => ({ name, services }) as unknown as AnySet;
const app = setNamed('app');

function installedGuard(): string {
  const role = defineServiceSet({
    name: 'app',
    program: 'run',
    settings: z.object({}),
    services,
    configFile: 'app.json',
    config: () => '',
    words: () => [],
  });
  const given = { mode: 'single', release: { version: '1', sha256: 'a'.repeat(64) }, settings: {} } as const;
  const call = evaluate(defineSite({ name: 'test', hosts: { a: {} }, use: () => void role.on(['a'], given) }));
  const resources = call({
    call: 'resources',
    use: 'app',
    params: call({ call: 'params', use: 'app', params: given }) as Record<string, never>,
    peers: [{ name: 'a', address: '10.0.0.1', labels: {}, facts: {} }],
    record: null,
    decided: { placement: { front: ['a'], index: ['a'], store: ['a'] }, warnings: [] },
    host: 'a',
  }) as unknown as readonly { readonly key: string; readonly params: { readonly content: string } }[];
  return resources.find(({ key }) => key === '/usr/local/sbin/rolecall-guard-app')?.params.content ?? 'exit 2';
}

test('a blank disk for one service keeps the program down, although another service has data', () => {
  const root = mkdtempSync(join(tmpdir(), 'rolecall-set-'));
  const data = `${root}/var/lib/app`;
  const script = installedGuard().replace(/\/(var\/lib|run)\/(app|rolecall-guard)/g, (path) => `${root}${path}`);
  const env = { PATH: `${root}:${process.env.PATH}` };
  const start = () => spawnSync('sh', ['-c', script, 'guard', 'start'], { encoding: 'utf8', env }).stderr;
  try {
    for (const name of ['sleep', 'systemctl']) writeFileSync(join(root, name), '#!/bin/sh\n', { mode: 0o755 });
    for (const name of ['index', 'store']) mkdirSync(join(data, name), { recursive: true });
    writeFileSync(`${data}/index/rows`, '1');
    expect([start(), readdirSync(`${data}/store`)]).toEqual(['', []]);
    writeFileSync(`${data}/store/rows`, '1');
    expect(start()).toBe('');
    renameSync(`${data}/store`, `${root}/disk`);
    mkdirSync(`${data}/store`);
    expect(start()).toMatch(/must not start: .*app\/store/);
    renameSync(`${root}/disk`, `${data}/store`);
    expect(start()).toBe('');
  } finally {
    rmSync(root, { recursive: true });
  }
});

test('does not guard a host without a stateful service', () => {
  expect(dataOf(app, ['front'])).toBeNull();
});

test('warns about a reinstalled host unless it has its data', () => {
  const next = { mode: 'ha', placement: { store: ['a', 'b', 'c'] } } as const;
  expect(emptyStarts(['store'], ['a', 'b'], { a: [], b: ['store'], c: [] }, next)).toEqual([
    expect.stringMatching(/^a .* store will start empty/),
  ]);
});

test('gives sets with long or unusual names distinct, valid guard names', () => {
  const names = ['a'.repeat(63), `${'a'.repeat(62)}b`, 'my_app', 'My.App', 'my-app'];
  for (const name of names) expect(guardName(name)).toMatch(/^[a-z][a-z0-9-]{0,47}$/);
  expect(new Set(names.map(guardName)).size).toBe(names.length);
});

test('does not count the stamp, lost+found or a stateless service as data, and reports lost data as unknown', () => {
  const root = mkdtempSync(join(tmpdir(), 'rolecall-set-'));
  const run = ([program = '', ...args]: readonly string[]) =>
    spawnSync(
      program,
      args.map((arg) => (arg === '/var/lib/app' ? root : arg)),
      { encoding: 'utf8' },
    );
  const results = () => [
    run(dataCommand(app, 'any', '')).status,
    run(dataCommand(app, 'list', join(root, 'guard'))).status,
    run(dataCommand(app, 'list', join(root, 'guard'))).stdout,
  ];
  try {
    for (const path of ['front/cache', 'store/lost+found']) mkdirSync(join(root, path), { recursive: true });
    writeFileSync(join(root, 'store/.rolecall-member'), 'id 1\n');
    expect(results()).toEqual([1, 0, '']);
    writeFileSync(join(root, 'guard'), '#!/bin/sh\nexit 1\n', { mode: 0o755 });
    expect(results()).toEqual([1, 125, '']);
    writeFileSync(join(root, 'store/rows'), '1');
    expect(results()).toEqual([0, 125, '']);
    rmSync(join(root, 'guard'));
    expect(results()).toEqual([0, 0, 'store\n']);
  } finally {
    rmSync(root, { recursive: true });
  }
});

test('a service can opt out of the stamp', () => {
  const set = { ...app, services: { ...services, store: { keepsData: true, stamp: false } } };
  expect(dataOf(set, ['index', 'store'])?.paths).toEqual(dataOf(app, ['index'])?.paths);
});
