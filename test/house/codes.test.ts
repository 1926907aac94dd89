// Types check most codes. These tests cover the places that types cannot reach.
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { CodeTable } from '@rolecall/protocol/codes/entry';
import { ERRORS } from '@rolecall/protocol/codes/errors';
import { WARNINGS } from '@rolecall/protocol/codes/warnings';

const ROOT = join(import.meta.dirname, '../..');
const TABLES = 'packages/protocol/src/codes';

const sources = globSync(['{packages,roles}/*/src/**/*.{ts,tsx,sh,py}', 'packages/agent/build/*.ts'], { cwd: ROOT })
  .filter((file) => !/\.test\.tsx?$|\/(generated|testing)\//.test(file) && !file.startsWith(TABLES))
  .map((file) => ({ file, text: readFileSync(join(ROOT, file), 'utf8') }));

/** Returns the first group of every match in the sources. */
const find = (pattern: RegExp): readonly { readonly file: string; readonly code: string }[] =>
  sources.flatMap(({ file, text }) => [...text.matchAll(pattern)].map(([, code = '']) => ({ file, code })));

/** Scripts print the code themselves, or pass it to a shell function named `warn`. */
const inScripts = [
  ...find(/\[code: ([a-z]\w*)\]/g),
  ...find(/(?:^|[;|&{)]|\bthen|\belse) *warn (\S+) /gm).filter(({ file }) => file.endsWith('.sh')),
];
const ALL_CODES = new Set([...Object.keys(ERRORS), ...Object.keys(WARNINGS)]);

test('every literal `code` field and Jinja error has an entry', () => {
  // `custom` is zod's code for a validation issue, and dnf's bridge has codes that are translated.
  const found = find(/(?:\bcode: |new JinjaError\(\s*)'([a-z]\w*)'/g).filter(
    ({ file, code }) => code !== 'custom' && !file.includes('/package-manager/dnf/'),
  );
  expect(found.length).toBeGreaterThan(200);
  expect(found.filter(({ code }) => !ALL_CODES.has(code))).toEqual([]);
});

test('every code that a script prints is a known warning', () => {
  expect(inScripts.length).toBeGreaterThan(20);
  expect(inScripts.filter(({ code }) => !Object.hasOwn(WARNINGS, code))).toEqual([]);
});

test('every entry is used', () => {
  const used = new Set([...find(/'([a-z][\w-]*)'/g), ...inScripts].map(({ code }) => code));
  expect([...ALL_CODES].filter((code) => !used.has(code))).toEqual([]);
});

test.each<[string, CodeTable]>([
  ['errors', ERRORS],
  ['warnings', WARNINGS],
])('every table of %s is included, and no two define the same code', async (directory, merged) => {
  const files = globSync(join(ROOT, TABLES, directory, '**/*.ts'));
  const modules: Record<string, CodeTable>[] = [];
  for (const file of files) modules.push(await import(file));
  const entries = modules.flatMap((tables) => Object.values(tables)).flatMap((table) => Object.entries(table));
  expect(entries.length).toBeGreaterThan(100);
  // Compares identity, because one table may include another.
  expect(entries.filter(([code, entry]) => merged[code] !== entry).map(([code]) => code)).toEqual([]);
});
