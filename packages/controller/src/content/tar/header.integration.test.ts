import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { writeArchive } from '../offline/write.ts';
import { BLOCK, readTarHeader, tarHeader } from './header.ts';

let dir: string;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'tar-'));
});
afterEach(() => rmSync(dir, { recursive: true }));

test('writes archives that the tar command can read', async () => {
  const path = join(dir, 'a.tar');
  await writeArchive(
    path,
    () => {},
    async (archive) => {
      await archive.add('empty', 0, []);
      await archive.add('blobs/one', 700, [Buffer.alloc(700, 'x')]);
    },
  );
  const listed = execFileSync('tar', ['-tvf', path, '--full-time'], { encoding: 'utf8', env: { TZ: 'UTC' } });
  expect(listed.replace(/ +/g, ' ')).toBe(
    '-rw-r--r-- 0/0 0 1970-01-01 00:00:00 empty\n-rw-r--r-- 0/0 700 1970-01-01 00:00:00 blobs/one\n',
  );
});

test('round-trips headers, including sizes over 8 GiB, and rejects modified ones', async () => {
  const names = fc.stringMatching(/^[a-z0-9/.-]{1,100}$/);
  await fc.assert(
    fc.property(names, fc.nat({ max: 2 ** 40 }), fc.nat(BLOCK - 1), (name, size, at) => {
      const header = Buffer.from(tarHeader({ name, size }));
      expect(readTarHeader(header)).toEqual({ name, size });
      header[at] = (header[at] ?? 0) ^ 1;
      expect(() => readTarHeader(header)).toThrow('damaged');
    }),
  );
});

test('rejects content that is shorter or longer than declared', async () => {
  const write = (size: number) =>
    writeArchive(
      join(dir, 'a'),
      () => {},
      async (archive) => {
        await archive.add('a', size, [Buffer.alloc(10)]);
      },
    );
  await expect(write(11)).rejects.toThrow('expected 11 bytes');
  await expect(write(9)).rejects.toThrow('expected 9 bytes');
});
