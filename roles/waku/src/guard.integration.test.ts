import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { defineSite } from '@rolecall/roles';
import { evaluate } from '@rolecall/roles/testing';
import { waku } from './role.ts';

// Runs the guard that the role installs, with its directories moved into a temporary one.
const given = { release: { version: '0.10.1', sha256: 'a'.repeat(64) }, cluster: 16 };
const call = evaluate(defineSite({ name: 'test', hosts: { node: {} }, use: () => void waku.on(['node'], given) }));
const resources = call({
  call: 'resources',
  use: 'waku',
  params: call({ call: 'params', use: 'waku', params: given }) as Record<string, never>,
  peers: [{ name: 'node', address: '10.0.0.1', labels: {}, facts: {} }],
  record: null,
  decided: {},
  host: 'node',
}) as unknown as readonly {
  readonly kind: string;
  readonly key: string;
  readonly params: { readonly content?: string };
}[];
const GUARD = resources.find(({ key }) => key === '/usr/local/sbin/rolecall-guard-waku')?.params.content ?? 'exit 2';

let dir: string;
const at = (name: string): string => join(dir, name);

function start() {
  const text = GUARD.replace(/\/(var\/lib|run)\/(waku|rolecall-guard)/g, (path) => `${dir}${path}`);
  const env = { PATH: `${dir}:${process.env.PATH}` };
  const { status, stderr } = spawnSync('sh', ['-c', text, 'guard', 'start'], { encoding: 'utf8', env });
  return [status, stderr];
}

function attachVolume(files: Readonly<Record<string, string>>): void {
  rmSync(at('var/lib/waku'), { recursive: true, force: true });
  mkdirSync(at('var/lib/waku'), { recursive: true });
  for (const [name, content] of Object.entries(files)) writeFileSync(at(`var/lib/waku/${name}`), content);
}

beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'waku-guard-'));
  for (const name of ['sleep', 'systemctl']) writeFileSync(at(name), '#!/bin/sh\n', { mode: 0o755 });
  attachVolume({ key: 'ours' });
  expect(start()).toEqual([0, '']);
});
afterEach(() => rmSync(dir, { recursive: true, force: true }));

test("a node does not start on another node's volume", () => {
  attachVolume({ key: 'theirs', '.rolecall-member': 'another-id 7\n' });
  expect(start()).toEqual([1, expect.stringContaining('the volume belongs to another node')]);
});

test('an earlier refusal cannot fail the plan that restores the key', () => {
  expect(resources.filter(({ kind }) => kind === 'assert')).toEqual([]);
});

test('a node starts on a blank volume only once its key is restored', () => {
  attachVolume({});
  expect(start()).toEqual([1, expect.stringContaining('key is missing')]);
  attachVolume({ key: 'ours' });
  expect(start()).toEqual([0, expect.stringContaining('rejoins')]);
});

test('a node does not start without its messages, or on a copy of them', () => {
  mkdirSync(at('var/lib/waku/messages'));
  expect(start()).toEqual([0, '']);
  rmSync(at('var/lib/waku/messages/.rolecall-member'));
  expect(start()).toEqual([1, expect.stringContaining('would lose stored messages')]);
  rmSync(at('var/lib/waku/.rolecall-member'));
  writeFileSync(at('var/lib/waku/messages/store.db'), 'old');
  expect(start()).toEqual([1, expect.stringContaining('would lose stored messages')]);
});
