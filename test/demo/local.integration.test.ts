import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { run } from '../lab/machine/command.ts';

const parent = mkdtempSync(join(tmpdir(), 'demo-'));
const folder = join(parent, 'data');
const demo = (command: string, dir = folder) =>
  run(['env', `ROLECALL_DEMO=${dir}`, process.execPath, join(import.meta.dirname, '../demo.ts'), command]);

afterAll(async () => {
  if (existsSync(folder)) await demo('down');
  rmSync(parent, { recursive: true });
}, 60_000);

test('the local demo repairs an edit, queries this machine, and can be removed', async () => {
  const result = await demo('local');
  expect(result).toMatchObject({ exitCode: 0, stdout: expect.stringMatching(/-\s*greeting = edited by hand/) });
  expect(result.stdout).toMatch(/^local +\d+ /m);
  expect(readFileSync(join(folder, 'scratch/greeter.conf'), 'utf8')).toMatch(/^greeting = hello\nhost = local\n$/);
  expect(await demo('down')).toMatchObject({ exitCode: 0 });
  expect(existsSync(folder)).toBe(false);
}, 240_000);

test('a directory that the demo did not create is kept', async () => {
  expect(await demo('down', parent)).toMatchObject({ exitCode: 1 });
  expect(existsSync(parent)).toBe(true);
}, 60_000);
