import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const SOURCE = join(import.meta.dirname, '../../packages/controller/src');

const outside = globSync('**/*.ts', { cwd: SOURCE })
  .filter((file) => !file.startsWith('store/') && !file.endsWith('.test.ts'))
  .map((file) => ({ file, text: readFileSync(join(SOURCE, file), 'utf8') }));

const filesMatching = (pattern: RegExp): readonly string[] =>
  outside.filter(({ text }) => pattern.test(text)).map(({ file }) => file);

test('no file outside the store contains SQL or opens a transaction', () => {
  expect(outside.length).toBeGreaterThan(400);
  expect(filesMatching(/node:sqlite|\.transaction\(|\.together\(/)).toEqual([]);
  expect(
    filesMatching(/['"`\s](SELECT\s[^'"`]+\sFROM|INSERT\s[^'"`]*INTO|UPDATE\s\S+\sSET|DELETE\sFROM|PRAGMA)\s/),
  ).toEqual([]);
});

test('files outside the store write only through `commit`', () => {
  expect(filesMatching(/applyWrites?\(|define(Bulk)?Write|database\.(run|query|execute|writes\.add)\b/)).toEqual([]);
});
