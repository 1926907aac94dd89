import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const BIN = join(import.meta.dirname, '../../../controller/bin/controller.js');

let dir: string;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'init-'));
});
afterEach(() => rmSync(dir, { recursive: true }));

const init = (to: string) => execFileSync(process.execPath, [BIN, 'init', to], { encoding: 'utf8', stdio: 'pipe' });

test('creates a site in a new directory and prints the command to validate it', () => {
  const to = join(dir, 'new');
  expect(init(to)).toContain(`controller validate ${to}/site.ts`);
  expect(readFileSync(join(to, 'site.ts'), 'utf8')).toContain('defineSite');
});

test('writes shareable project files, and a generated tsconfig.json that resolves the imports', () => {
  init(dir);
  const read = (name: string) => JSON.parse(readFileSync(join(dir, name), 'utf8'));
  expect(read('package.json')).toMatchObject({ private: true, type: 'module' });
  expect(read('tsconfig.json')).toEqual({ extends: './.rolecall/tsconfig.json' });
  const { compilerOptions } = read('.rolecall/tsconfig.json');
  for (const name of ['@rolecall/roles', '@rolecall/redis']) {
    expect(existsSync(compilerOptions.paths[name][0])).toBe(true);
  }
});

test('does not overwrite existing files', () => {
  writeFileSync(join(dir, 'tsconfig.json'), '{}');
  init(dir);
  expect(readFileSync(join(dir, 'tsconfig.json'), 'utf8')).toBe('{}');
  const before = readFileSync(join(dir, 'site.ts'), 'utf8');
  expect(() => init(dir)).toThrow(/already exists/);
  expect(readFileSync(join(dir, 'site.ts'), 'utf8')).toBe(before);
});
