import { mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { ParsedFiles } from './parsed-files.ts';

const text = (bytes: Uint8Array): string => Buffer.from(bytes).toString('utf8');

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'parsed-'));
});
afterEach(() => rmSync(directory, { recursive: true }));

test('parses an unchanged file once per parser', () => {
  const calls: string[] = [];
  const files = new ParsedFiles();
  const first = (bytes: Uint8Array) => calls.push(`one ${bytes.length > 0}`);
  const second = (bytes: Uint8Array) => calls.push(`other ${bytes.length > 0}`);
  for (let i = 0; i < 3; i++) for (const parse of [first, second]) files.get(import.meta.filename, parse);
  expect(calls).toEqual(['one true', 'other true']);
});

test('returns undefined for a missing file, and notices when it appears', () => {
  const files = new ParsedFiles();
  const path = join(directory, 'later');
  expect(files.get(path, text)).toBeUndefined();
  writeFileSync(path, 'here');
  expect(files.get(path, text)).toBe('here');
  rmSync(path);
  expect(files.get(path, text)).toBeUndefined();
});

test('always returns the latest content, however recently it was written', async () => {
  const history = fc.array(fc.record({ whole: fc.boolean(), content: fc.constantFrom('aa', 'bb', 'c', '') }));
  await fc.assert(
    fc.property(history, (changes) => {
      const files = new ParsedFiles();
      const path = join(directory, 'f');
      for (const { whole, content } of changes) {
        writeFileSync(whole ? `${path}.new` : path, content);
        if (whole) renameSync(`${path}.new`, path);
        expect(files.get(path, text)).toBe(content);
      }
    }),
  );
});

test('reparses a recently written file only if its content differs', () => {
  const parsed: string[] = [];
  const parse = (bytes: Uint8Array) => parsed.push(text(bytes));
  const files = new ParsedFiles();
  const path = join(directory, 'passwd');
  for (const content of ['aa', 'aa', 'bb', 'bb']) {
    writeFileSync(path, content);
    files.get(path, parse);
  }
  expect(parsed).toEqual(['aa', 'bb']);
});
