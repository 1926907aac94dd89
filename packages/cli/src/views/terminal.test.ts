import type { RunEvent } from '@rolecall/protocol';
import type { FaultCode } from '@rolecall/protocol/codes/errors';
import { emptyRun, follow, type RunView } from '@rolecall/protocol/run-view';
import { describeFault } from '../print-error.ts';
import { hintsForHost } from './hints-for-host.ts';
import { planMarkdown } from './plan-markdown.ts';
import { planText } from './plan-text.ts';
import { progressOf } from './progress.ts';
import { recapText } from './recap.ts';
import { PLAIN } from './style.ts';

const terminal = { ...PLAIN, isTerminal: true };

const change = (key: string, more: object = {}): object => ({
  ...{
    index: 0,
    kind: 'file',
    key,
    action: 'create',
    differences: [],
    source: { file: 'site.ts', line: 1, column: 1 },
  },
  ...more,
});
const internal = [change('/new/a'), change('/new/b'), change('/new/c', { kind: 'directory' })];

const runOf = (changes: readonly object[], ...warnings: object[]): RunView =>
  [
    { event: 'created', run: 'r-1', mode: 'apply', intent: { is: 'converge' }, site: 'shop' },
    { event: 'graph', instances: [{ instance: 'redis@a', installed: true, applied: null, formerly: [] }] },
    { event: 'planned', instance: 'redis@a', outcome: 'changed', changes, okCount: 2, warnings },
    { event: 'ended', instance: 'redis@a', outcome: 'changed', fault: null },
  ]
    .map((body, i) => ({ seq: i + 1, at: i, body: body as RunEvent }))
    .reduce(follow, emptyRun());

test("sums up an installed role's new files, and names the units of the plan and the recap", () => {
  expect(planText(runOf(internal), { style: terminal, diff: false }).split('\n')).toEqual([
    'redis: new on a',
    'redis@a',
    '  + 3 new files and directories',
    'Nothing is restarted or removed.',
    'Plan: 3 resources to create, 2 unchanged.',
    '',
  ]);
  expect(recapText(runOf(internal), terminal)).toContain('a  roles: changed=1\n');
});

test('folds in a pipe and in a pull request too, but not with --diff', () => {
  expect(planText(runOf(internal), { style: PLAIN, diff: false })).toMatch(/3 new files.*Plan: 3 to create/s);
  expect(planMarkdown(runOf(internal), false)).toContain('3 new files');
  expect(planText(runOf(internal), { style: terminal, diff: true })).toContain('/new/b');
  expect(recapText(runOf(internal), PLAIN)).toContain('a  changed=1\n');
});

test('a warning about a folded resource is shown', () => {
  const warning = { kind: 'file', key: '/new/b', sentence: 'keep drops from 7 to 2', code: 'retention_lowered' };
  expect(planText(runOf(internal, warning), { style: PLAIN, diff: false })).toContain('/new/b: keep drops from 7 to 2');
});

test('a pull request names the restart, although it hides the values', () => {
  const differences = [{ how: 'value', property: 'owed', from: ['restart: file:/new/a'], to: [] }];
  const text = planMarkdown(
    runOf([
      change('rolecall-guard-x', { kind: 'service', action: 'update', differences }),
      change('redis', { kind: 'service', action: 'update', differences }),
    ]),
    false,
  );
  expect(text).toMatch(/restarts redis on a\n Downtime: redis on a.*~ service rolecall-guard-x/s);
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
