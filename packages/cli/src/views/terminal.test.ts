import { join } from 'node:path';
import type { RunEvent } from '@rolecall/protocol';
import type { FaultCode } from '@rolecall/protocol/codes/errors';
import { emptyRun, follow, type RunView } from '@rolecall/protocol/run-view';
import { describeFault } from '../print-error.ts';
import { hintsForHost } from './hints-for-host.ts';
import { planText } from './plan-text.ts';
import { progressOf } from './progress.ts';
import { recapText } from './recap.ts';
import { PLAIN } from './style.ts';

const terminal = { ...PLAIN, isTerminal: true };
const BUNDLED = join(import.meta.dirname, '../../../../roles/redis/src/role.ts');

const change = (key: string, more: object = {}, file = BUNDLED): object => ({
  ...{ index: 0, kind: 'file', key, action: 'create', differences: [], source: { file, line: 1, column: 1 } },
  ...more,
});
const internal = [change('/new/a'), change('/new/b'), change('/new/c', { kind: 'directory' })];

const runOf = (changes: readonly object[]): RunView =>
  [
    { event: 'created', run: 'r-1', mode: 'apply', intent: { is: 'converge' }, site: 'shop' },
    { event: 'planned', instance: 'redis@a', outcome: 'changed', changes, okCount: 2, warnings: [] },
    { event: 'ended', instance: 'redis@a', outcome: 'changed', fault: null },
  ]
    .map((body, i) => ({ seq: i + 1, at: i, body: body as RunEvent }))
    .reduce(follow, emptyRun());

test("sums up a bundled role's new files, and names the units of the plan and the recap", () => {
  expect(planText(runOf(internal), { style: terminal, diff: false })).toBe(
    'redis@a\n  + 3 new files and directories  (use --diff to show)\nPlan: 3 resources to create, 2 unchanged.\n',
  );
  expect(recapText(runOf(internal), terminal)).toContain('a  roles: changed=1\n');
});

test("sums up an installed role's files, which point at its use, but not files that the site declares in a loop", () => {
  const files = ['/a', '/b', '/c'].map((path) => change(path, {}, 'site.ts'));
  const planWith = (other: object): string => planText(runOf([other, ...files]), { style: terminal, diff: false });
  expect(planWith(change('redis', { kind: 'package' }, 'site.ts'))).toContain('+ 3 new files and directories');
  expect(planWith(change('redis', { kind: 'package' }, 'role.ts'))).toContain('+ file /b');
  expect(planWith(change('redis', { kind: 'package', action: 'remove' }, 'site.ts'))).toContain('+ file /b');
});

test.each([
  ['an overwritten file', change('/shown', { action: 'update' })],
  ['a removed file', change('/shown', { action: 'remove' })],
  ['a file that was not checked', change('/shown', { unknown: true })],
  ['a file with a remark', change('/shown', { reason: 'careful' })],
  ['another kind', change('/shown', { kind: 'filesystem' })],
  ["a file of the site's own role", change('/shown', {}, '/srv/shop/roles/redis/src/role.ts')],
])('still lists %s', (_, shown) => {
  expect(planText(runOf([...internal, shown]), { style: terminal, diff: false })).toContain(' /shown ');
});

test('lists every file with --diff and in a pipe', () => {
  expect(planText(runOf(internal), { style: terminal, diff: true })).toContain('/new/b');
  expect(planText(runOf(internal), { style: PLAIN, diff: false })).toMatch(/\/new\/b.*Plan: 3 to create/s);
  expect(recapText(runOf(internal), PLAIN)).toContain('a  changed=1\n');
});

test('shows the last state of a progress meter, and escapes other control characters', () => {
  const fault = { code: 'shop.failed' as FaultCode, message: 'failed', lastLines: ['10%\r90%\x07\r'] };
  expect(describeFault(fault)).toBe('failed [shop.failed]\n  | 90%\\x07');
});

test('a hint that several hosts share names one of them', () => {
  const text = '<host> was never enrolled\n  run: controller --context prod enroll --host <host>';
  expect(hintsForHost(text, 'db-1', terminal)).toMatch(/^<host> was .*\n.* --host db-1\n.*shown for db-1/);
  expect(hintsForHost(text, 'db-1', PLAIN)).toContain('enroll --host db-1\n');
});

test("still lists a new file that overrides the host's settings", () => {
  const path = '/etc/apt/apt.conf.d/90rolecall-upgrades';
  expect(planText(runOf([...internal, change(path)]), { style: terminal, diff: false })).toContain(path);
});

test.each(['sh: 2: make\r: not found', "invalid port '80\r'"])('shows the carriage return in %j', (line) => {
  const fault = { code: 'shop.failed' as FaultCode, message: 'failed', lastLines: [line] };
  expect(describeFault(fault)).toBe(`failed [shop.failed]\n  | ${line.replace('\r', '\\x0d')}`);
});

test('shows only the first line of a script as progress', () => {
  const script = change('sh -c set -e\nsync\n', { kind: 'command', action: 'run' });
  const report = { report: 'resource', change: script, outcome: 'changed' };
  const body = { event: 'reported', instance: 'redis@a', report } as RunEvent;
  expect(progressOf({ seq: 1, at: 0, body }, PLAIN)?.what).toBe('redis | ! command sh -c set -e … changed');
});
