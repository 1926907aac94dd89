import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { writeDurably } from './write-file.ts';

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'write-file-'));
});
afterEach(() => rmSync(directory, { recursive: true, force: true }));

test('replaces an existing file', () => {
  writeFileSync(join(directory, 'a'), 'before');
  writeDurably(join(directory, 'a'), 'after', 0o600);
  expect(readFileSync(join(directory, 'a'), 'utf8')).toBe('after');
  expect(readdirSync(directory)).toEqual(['a']);
});

test('leaves no temporary file if the write fails', () => {
  // A file can't replace a non-empty directory.
  mkdirSync(join(directory, 'a', 'b'), { recursive: true });
  expect(() => writeDurably(join(directory, 'a'), 'content', 0o600)).toThrow('EISDIR');
  expect(readdirSync(directory)).toEqual(['a']);
});
