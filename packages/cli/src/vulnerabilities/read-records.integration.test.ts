import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readJsonFiles } from './read-records.ts';

const directory = mkdtempSync(join(tmpdir(), 'rolecall-osv-'));
const pathOf = (name: string): string => join(directory, name);

async function read(name: string): Promise<unknown[]> {
  const records: unknown[] = [];
  for await (const [, text] of readJsonFiles(pathOf(name))) records.push(JSON.parse(text));
  return records;
}

beforeAll(() => {
  const files = { 'a.json': '\uFEFF{"id":"a"}', README: 'text', 'b.json': '{"id":"b"}' };
  for (const [name, text] of Object.entries(files)) writeFileSync(pathOf(name), text);
  execFileSync('tar', ['-cJf', 'all.tar.xz', ...Object.keys(files)], { cwd: directory });
});
afterAll(() => rmSync(directory, { recursive: true }));

test('ignores a byte order mark', async () => {
  expect(await read('a.json')).toEqual([{ id: 'a' }]);
});

test('reads the JSON files of a tar.xz archive', async () => {
  expect(await read('all.tar.xz')).toEqual([{ id: 'a' }, { id: 'b' }]);
});

test.each([0, 100, -4])('rejects an archive that is cut off at byte %d', async (end) => {
  writeFileSync(pathOf('cut.tar.xz'), readFileSync(pathOf('all.tar.xz')).subarray(0, end));
  await expect(read('cut.tar.xz')).rejects.toThrow('cannot decompress');
});
