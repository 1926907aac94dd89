import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ERRORS } from '@rolecall/protocol/codes/errors';
import { WARNINGS } from '@rolecall/protocol/codes/warnings';

const BIN = join(import.meta.dirname, '../../../controller/bin/controller.js');

/** No controller runs in this directory. */
const data = mkdtempSync(join(tmpdir(), 'explain-'));
afterAll(() => rmSync(data, { recursive: true }));

const explain = (...args: readonly string[]) =>
  spawnSync(process.execPath, [BIN, '--data', data, 'explain', ...args], { encoding: 'utf8' });

test('explains a refusal, which cannot be accepted', () => {
  expect(explain('lock_held')).toMatchObject({
    status: 0,
    stderr: '',
    stdout: `lock_held (error)

The lock belongs to a run that is still in progress.

What to do: wait for that run, or cancel it
Manual: docs/how-to/roles/jobs-and-locks.md#locks

A site cannot accept an error or a refusal.
`,
  });
});

test('shows how to accept a warning, whose code may be pasted with its brackets', () => {
  const { status, stdout } = explain('[os_untested]');
  expect(status).toBe(0);
  expect(stdout).toContain('os_untested (warning)');
  expect(stdout).toContain("acceptWarnings: [{ code: 'os_untested', reason: '…' }]");
  expect(stdout).not.toContain('cannot accept');
});

test('--json has an entry for each severity of a code', () => {
  const entry = { code: 'port_taken', ...ERRORS.port_taken, manual: null };
  expect(JSON.parse(explain('port_taken', '--json').stdout)).toEqual({
    schema: 'rolecall/codes/1',
    codes: [
      { ...entry, severity: 'error' },
      { ...entry, severity: 'warning' },
    ],
  });
});

test('accepting a code does not lift its error', () => {
  expect(explain('swap_on').stdout).toContain('no effect on the error');
});

test('lists every code without an argument', () => {
  const lines = explain().stdout.trimEnd().split('\n');
  expect(lines.map((line) => line.split(' ')[0])).toEqual([...Object.keys(ERRORS), ...Object.keys(WARNINGS)].sort());
  expect(lines).toContainEqual(expect.stringMatching(/^lock_held +error +The lock belongs/));
});

test.each([
  ['lock_hled', 'closest matches: lock_held,'],
  ['LOCK_HELD', 'closest matches: lock_held,'],
  ['constructor', 'unknown code "constructor"'],
  ['shop.no_replica', 'belongs to one of your roles'],
  ['EACCES', 'looks like a system error'],
])('fails for %s', (code, message) => {
  expect(explain(code)).toMatchObject({ status: 1, stdout: '', stderr: expect.stringContaining(message) });
});
