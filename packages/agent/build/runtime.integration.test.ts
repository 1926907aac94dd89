import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runtimeFolder } from '../src/layout.ts';
import { sweep } from './artifact.ts';
import { repackWithZstd } from './repack.ts';
import { buildRuntime, type Runtime } from './runtime.ts';

let directory: string;
let cache: string;

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'runtime-'));
  cache = join(directory, 'cache');
  mkdirSync(cache);
  for (const name of ['pty.node', 'LICENSE']) writeFileSync(join(directory, name), name);
});
afterEach(() => rmSync(directory, { recursive: true }));

/** Builds with a small stand-in for Node, because packing the real binary takes ten seconds. */
const build = (into = cache): Promise<Runtime> =>
  buildRuntime(into, 'amd64', {
    node: '/bin/true',
    nodeLicence: join(directory, 'LICENSE'),
    nodeVersion: '1.2.3',
    pty: join(directory, 'pty.node'),
    ptyLicence: join(directory, 'LICENSE'),
  });

const sha256 = (path: string): string => createHash('sha256').update(readFileSync(path)).digest('hex');

test('concurrent builds in two directories produce identical bytes and leave no temporary files', async () => {
  mkdirSync(join(directory, 'other'));
  const [first, same, other] = await Promise.all([build(), build(), build(join(directory, 'other'))]);
  expect(same).toEqual(first);
  expect(other.sha256).toBe(first.sha256);
  expect(sha256(first.path)).toBe(first.sha256);
  expect(statSync(first.path).size).toBe(first.size);
  expect(readdirSync(cache).filter((name) => !/^[0-9a-f]{16}\.json$|\.deb$/.test(name))).toEqual([]);
});

test('the package does not depend on the umask', async () => {
  const before = process.umask(0o077);
  const strict = await build().finally(() => process.umask(before));
  mkdirSync(join(directory, 'other'));
  expect((await build(join(directory, 'other'))).sha256).toBe(strict.sha256);
});

test("all files are owned by root and are in the layout's runtime directory", async () => {
  const { path, id } = await build();
  const entries = execFileSync('dpkg-deb', ['-c', path], { encoding: 'utf8' }).trim().split('\n');
  expect(entries.every((line) => line.includes(' root/root '))).toBe(true);
  const files = entries.filter((line) => !line.endsWith('/')).map((line) => line.replace(/^.* \.\//, '/'));
  expect(files.map((file) => file.replace(`${runtimeFolder(id)}/`, ''))).toEqual([
    'LICENSE.node',
    'LICENSE.node-pty',
    'libexec/policy-rc.d',
    'node',
    'pty.node',
  ]);
});

test('the zstd copy has the same files, modes and owners under any umask, and is cached', async () => {
  const original = await build();
  const before = process.umask(0o077);
  const copy = await repackWithZstd(original, cache).finally(() => process.umask(before));
  const tarOf = (path: string) => execFileSync('dpkg-deb', ['--fsys-tarfile', path], { maxBuffer: 2 ** 28 });
  expect(tarOf(copy.path).equals(tarOf(original.path))).toBe(true);
  expect(readFileSync(copy.path).includes('data.tar.zst')).toBe(true);
  expect(sha256(copy.path)).toBe(copy.sha256);
  rmSync(original.path);
  expect(await repackWithZstd(original, cache)).toEqual(copy);
});

test('rebuilds a cached package that is truncated', async () => {
  const first = await build();
  truncateSync(first.path, 100);
  expect(await build()).toEqual(first);
  expect(sha256(first.path)).toBe(first.sha256);
});

test('a changed addon produces a different package', async () => {
  const first = await build();
  writeFileSync(join(directory, 'pty.node'), 'a newer addon');
  const second = await build();
  expect(second.id).not.toBe(first.id);
  expect(second.sha256).not.toBe(first.sha256);
});

test('sweeps entries unused for a month and drafts older than an hour', async () => {
  const { path } = await build();
  const left = { 'agent-old.cjs': '40 days ago', 'draft-old': '2 hours ago', 'draft-new': '1 minute ago' };
  for (const [name, time] of Object.entries(left)) execFileSync('touch', ['-d', time, join(cache, name)]);
  await sweep(cache);
  expect(readdirSync(cache).filter((name) => name in left)).toEqual(['draft-new']);
  expect(statSync(path).size).toBeGreaterThan(0);
});

test("names the package to install if an architecture's Node is missing", async () => {
  const absent = 'riscv64' as 'arm64';
  await expect(buildRuntimeFor(absent)).rejects.toThrow(/needs the npm package node-linux-\w+, which is not installed/);
});

const buildRuntimeFor = async (architecture: 'amd64' | 'arm64'): Promise<Runtime> => buildRuntime(cache, architecture);

test('reports a clear error if dpkg-deb is missing', async () => {
  const path = process.env.PATH;
  process.env.PATH = '/nowhere';
  await expect(build().finally(() => Object.assign(process.env, { PATH: path }))).rejects.toThrow(
    'Packaging the agent requires dpkg-deb, which is not installed',
  );
});
