import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  chmodSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import * as fc from 'fast-check';
import { Accounts } from '../accounts.ts';
import { Digests } from '../digests.ts';
import { type InspectDeps, inspectPaths } from './inspect-paths.ts';

const accounts = new Accounts();
/** Longer than the kernel's tick, so that two changes get different stamps. */
const TICK_MS = 15;
let directory: string;
let digests: Digests;
beforeEach(() => {
  // /tmp may be a tmpfs, whose files are never cached.
  directory = mkdtempSync('/var/tmp/look-');
  digests = new Digests();
});
afterEach(() => rmSync(directory, { recursive: true }));

const sha256 = (bytes: Uint8Array | string): string => createHash('sha256').update(bytes).digest('hex');
const hashes = async (paths: readonly string[], overrides: Partial<InspectDeps> = {}): Promise<readonly unknown[]> =>
  (await inspectPaths(paths, { digests: true }, { accounts, digests, ...overrides })).map((found) =>
    found.is === 'there' ? found.sha256 : found.is,
  );
/** A clock that makes every file old enough to be cached. */
const later = () => Date.now() + 60_000;

test('returns a result for each path in order: files, directories, links, and missing or invalid paths', async () => {
  const at = (name: string): string => join(directory, name);
  mkdirSync(at('d'));
  writeFileSync(at('d/f'), 'one');
  chmodSync(at('d/f'), 0o640);
  symlinkSync('/etc', at('l'));
  const found = await inspectPaths(
    [at('d/f'), at('none/f'), at('l'), at('d'), at('d/f/below'), `${directory}/d/..`, at('d/none')],
    { digests: true },
    { accounts, digests },
  );
  expect(found).toMatchObject([
    { is: 'there', entry: { type: 'file', mode: 0o640, size: 3 }, sha256: sha256('one') },
    { is: 'absent' },
    { is: 'there', entry: { type: 'link', target: '/etc' } },
    { is: 'there', entry: { type: 'directory' } },
    { is: 'absent' },
    { is: 'unknown', reason: expect.stringContaining('must be an absolute path') },
    { is: 'absent' },
  ]);
});

test('caches a hash only once the kernel has had time to write back mapped pages', async () => {
  const path = join(directory, 'f');
  writeFileSync(path, 'one');
  await hashes([path]);
  await hashes([path], { now: () => Date.now() + 35_000 });
  expect(digests.get(path, statSync(path))).toBeUndefined();
  await hashes([path], { now: later });
  expect(digests.get(path, statSync(path))).toBe(sha256('one'));
});

test('caches nothing on a tmpfs', async () => {
  rmSync(directory, { recursive: true });
  directory = mkdtempSync('/dev/shm/look-');
  const path = join(directory, 'f');
  writeFileSync(path, 'one');
  expect(await hashes([path], { now: later })).toEqual([sha256('one')]);
  expect(digests.get(path, statSync(path))).toBeUndefined();
});

test('caches nothing if the clock was set back', async () => {
  const path = join(directory, 'f');
  writeFileSync(path, 'one');
  await hashes([path], { now: () => Date.now() - 3_600_000 });
  expect(digests.get(path, statSync(path))).toBeUndefined();
});

type Change = 'in place' | 'replaced' | 'time put back' | 'appended' | 'other mode';

/** Modifies a file, preserving its length and mtime where possible. */
function change(path: string, how: Change, letter: string): void {
  const { atime, mtime } = statSync(path);
  switch (how) {
    case 'in place':
      writeFileSync(path, letter.repeat(10), { flag: 'r+' });
      break;
    case 'replaced':
      writeFileSync(`${path}.new`, letter.repeat(10));
      utimesSync(`${path}.new`, atime, mtime);
      renameSync(`${path}.new`, path);
      break;
    case 'time put back':
      writeFileSync(path, letter.repeat(10), { flag: 'r+' });
      utimesSync(path, atime, mtime);
      break;
    case 'appended':
      writeFileSync(path, letter, { flag: 'a' });
      break;
    case 'other mode':
      chmodSync(path, letter < 'm' ? 0o600 : 0o644);
  }
}

const changes = fc.array(
  fc.record({
    file: fc.nat(2),
    how: fc.constantFrom<Change>('in place', 'replaced', 'time put back', 'appended', 'other mode'),
    letter: fc.constantFrom('a', 'b', 'x', 'y'),
  }),
  { minLength: 1, maxLength: 12 },
);

/** Applies a series of changes to three files, and checks the hashes after each one. */
async function expectCorrectHashes(
  history: readonly { file: number; how: Change; letter: string }[],
  overrides: Partial<InspectDeps>,
  pauseMs: number,
) {
  const paths = ['0', '1', '2'].map((name) => join(directory, name));
  for (const path of paths) writeFileSync(path, '0123456789');
  for (const { file, how, letter } of history) {
    change(paths[file] ?? '', how, letter);
    expect(await hashes(paths, overrides)).toEqual(paths.map((path) => sha256(readFileSync(path))));
    await wait(pauseMs);
  }
}

test('detects changes in quick succession', async () => {
  await fc.assert(
    fc.property(changes, (history) => expectCorrectHashes(history, {}, 0)),
    { numRuns: 150 },
  );
});

test('never returns a stale cached hash, however the change is disguised', async () => {
  await fc.assert(
    fc.property(changes, (history) => expectCorrectHashes(history, { now: later }, TICK_MS)),
    { numRuns: 20 },
  );
});

test('caches no stale hash while another process is writing', async () => {
  const path = join(directory, 'busy');
  writeFileSync(path, 'a'.repeat(4096));
  const script = `for i in $(seq 200); do for l in a b c d; do head -c 4096 /dev/zero | tr '\\0' $l >${path}; done; done`;
  const writer = spawn('sh', ['-c', script], { stdio: 'ignore' });
  const ended = new Promise((resolve) => writer.on('close', resolve));
  let finished = false;
  void ended.then(() => {
    finished = true;
  });
  while (!finished) {
    await hashes([path]);
    // Hashing one small file never yields to the event loop, so we would miss the writer's exit.
    await new Promise(setImmediate);
  }
  expect(await hashes([path])).toEqual([sha256(readFileSync(path))]);
});
