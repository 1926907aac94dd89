import type { Fault, InstanceId, RunEvent, StoredEvent } from '@rolecall/protocol';
import { emptyRun, follow, type RunView } from '@rolecall/protocol/run-view';
import { since } from '@rolecall/protocol/since';
import * as fc from 'fast-check';
import { exitCodeOf } from '../exit.ts';
import { describeFault } from '../print-error.ts';
import { describeDifference } from './difference.ts';
import { planDocument, runDocument } from './document.ts';
import { failedPlanText } from './failed-plan-text.ts';
import { graphText } from './graph-text.ts';
import { hostState } from './host-state.ts';
import { planText } from './plan-text.ts';
import { printable } from './printable.ts';
import { recapText } from './recap.ts';
import { styleFor } from './style.ts';
import { table } from './table.ts';

const plain = styleFor({ isTTY: false } as NodeJS.WriteStream);
const redis = 'redis@db-1' as InstanceId;
const app = 'app@db-2' as InstanceId;
const source = { file: 'site.ts', line: 7, column: 3 };

const viewOf = (...bodies: readonly object[]): RunView =>
  bodies
    .map((body, i): StoredEvent => ({ seq: i + 1, at: i * 1000, body: body as RunEvent }))
    .reduce(follow, emptyRun());

const created = { event: 'created', run: 'r-1', mode: 'apply', intent: { is: 'converge' }, site: 'example' };
const file = { index: 0, kind: 'file', key: '/etc/motd', action: 'update', source };
const change = { ...file, differences: [{ how: 'value', property: 'mode', from: 420, to: 384 }] };
const planned = {
  event: 'planned',
  instance: redis,
  outcome: 'changed',
  changes: [change],
  okCount: 4,
  drains: false,
  fault: null,
};
const fault: Fault = {
  code: 'command_failed',
  message: 'redis-server exited with code 1',
  command: 'redis-server --test',
  lastLines: ['bad line'],
  hint: 'mend the line',
};

describe('run output', () => {
  test('a plan shows each change with its symbol, source and values, then a summary', () => {
    const text = planText(viewOf(created, planned), { style: plain, diff: false });
    expect(text).toContain('  ~ file /etc/motd  site.ts:7:3');
    expect(text).toContain('mode: 420 → 384');
    expect(text.trimEnd().split('\n').at(-1)).toBe('Plan: 1 to change, 4 unchanged.');
  });

  test('an empty plan prints only the summary', () => {
    const text = planText(viewOf(created, { ...planned, outcome: 'ok', changes: [] }), { style: plain, diff: false });
    expect(text).toBe('Plan: nothing to change, 4 unchanged.\n');
  });

  test('a plan with only deferred instances does not claim that nothing would change', () => {
    const fault = { code: 'deferred', message: 'known after db.token' };
    const deferred = { ...planned, outcome: 'skipped', changes: [], okCount: 0, fault };
    expect(planText(viewOf(created, deferred), { style: plain, diff: false })).toBe(
      '? redis@db-1: known after db.token\nNot known yet: its changes on db-1 (redis)\nPlan: no change is known yet, 0 unchanged.\n',
    );
  });

  test('a failed plan explains each failure and what to do next', () => {
    const failed = { ...planned, outcome: 'failed', changes: [], okCount: 0, fault };
    const offline = {
      ...failed,
      instance: app,
      outcome: 'unreachable',
      fault: { code: 'x', message: 'db-2 is not linked' },
    };
    const view = viewOf({ ...created, mode: 'plan' }, failed, offline, {
      event: 'finished',
      outcome: 'failed',
      fault: null,
    });
    expect(failedPlanText(view, plain).split('\n')).toEqual([
      'redis@db-1 failed: redis-server exited with code 1 [command_failed]',
      '    command: redis-server --test',
      '    | bad line',
      '    mend the line',
      'app@db-2 unreachable: db-2 is not linked [x]',
      'plan r-1 failed; nothing was changed. Fix the cause, then run the same command again.',
      '',
    ]);
    expect(planText(view, { style: plain, diff: false })).toContain('1 instance unreachable. 1 instance failed.');
  });

  test('deduplicates warnings and lists their hosts in the plan, the recap and JSON', () => {
    const warning = { kind: 'aptRepository', key: 'docker', sentence: 'its key expires on 2026-12-13' };
    const warned = (instance: string, ...warnings: object[]) => ({
      ...planned,
      instance,
      outcome: 'ok',
      changes: [],
      warnings,
    });
    const other = { ...warning, sentence: 'its key expires on 2026-12-20' };
    const view = viewOf(
      created,
      warned('app@db-1', warning),
      warned('redis@db-1', warning),
      warned('app@db-2', warning, other),
      { event: 'finished', outcome: 'ok', fault: null },
    );
    const lines = [
      'warning: aptRepository docker: its key expires on 2026-12-13 (db-[1-2]) [resource_warning]',
      'warning: aptRepository docker: its key expires on 2026-12-20 (db-2) [resource_warning]',
    ];
    const linesIn = (text: string) => text.split('\n').filter((line) => line.startsWith('warning'));
    expect(linesIn(planText(view, { style: plain, diff: false }))).toEqual(lines);
    expect(linesIn(recapText(view, plain))).toEqual(lines);
    const warnings = [
      { ...warning, hosts: ['db-1', 'db-2'] },
      { ...other, hosts: ['db-2'] },
    ];
    const diagnostics = warnings.map(({ sentence, hosts }) => ({
      code: 'resource_warning',
      subject: 'aptRepository docker',
      message: sentence,
      hosts,
    }));
    expect([planDocument(view), runDocument(view)]).toMatchObject([
      { warnings, diagnostics },
      { warnings, diagnostics },
    ]);
  });

  test('the recap shows a warning from a probe that passed', () => {
    const probed = { event: 'probed', instance: 'watch@db-1', probe: 'clusterProbe', holds: true, why: 'one is down' };
    const view = viewOf(created, { ...planned, instance: 'watch@db-1' }, probed, {
      event: 'finished',
      outcome: 'ok',
      fault: null,
    });
    expect(recapText(view, plain)).toContain('warning: watch: one is down (db-1) [role_warning]\n');
  });

  test('does not suggest resuming a stale plan', () => {
    const refused = { code: 'moved', message: 'app@db-1 is not as it was', hint: 'plan again, and look at it' };
    const text = recapText(viewOf(created, { event: 'finished', outcome: 'failed', fault: refused }), plain);
    expect(text).toContain('plan again');
    expect(text).not.toContain('resume');
  });

  test('processes the events of a large run in linear time', () => {
    const cpuTimeFor = (length: number): number => {
      const instances = Array.from({ length }, (_, i) => `app@h-${i}`);
      const started = process.cpuUsage();
      const view = viewOf(
        created,
        { event: 'graph', instances: instances.map((instance) => ({ instance })) },
        ...instances.map((instance) => ({ ...planned, instance })),
        ...instances.map((instance) => ({ event: 'ended', instance, outcome: 'ok', fault: null })),
      );
      expect(view.instances.size).toBe(length);
      const { user, system } = process.cpuUsage(started);
      return user + system;
    };
    const small = cpuTimeFor(1_000);
    // Linear time makes this 30, and copying the map on every event would make it 900.
    expect(cpuTimeFor(30_000) / small).toBeLessThan(200);
  });

  test('the recap shows the failed resource, its source, command and output, and how to resume', () => {
    const text = recapText(
      viewOf(
        created,
        {
          event: 'reported',
          instance: redis,
          report: { report: 'resource', assignment: 'x', change, outcome: 'failed', durationMs: 1, fault },
        },
        { event: 'ended', instance: redis, outcome: 'failed', fault: null },
        { event: 'ended', instance: app, outcome: 'ok', fault: null },
        { event: 'finished', outcome: 'failed', fault: null },
      ),
      plain,
    );
    for (const part of [
      'redis@db-1',
      'file /etc/motd',
      'site.ts:7:3',
      'redis-server --test',
      '| bad line',
      'mend the line',
    ]) {
      expect(text).toContain(part);
    }
    expect(text).toContain('--resume r-1');
    expect(text.indexOf('db-1  failed=1')).toBeLessThan(text.indexOf('db-2  ok=1'));
  });

  test('reports that a secret changed without showing it', () => {
    expect(describeDifference({ how: 'secret', property: 'requirepass' }, plain, true)).toEqual([
      'requirepass: changed (secret)',
    ]);
  });

  test('summarizes a text diff unless the full diff is requested', () => {
    const difference = { how: 'text', property: 'content', diff: '@@ -1 +1 @@\n-a\n+b\n', cut: false } as const;
    expect(describeDifference(difference, plain, false)).toEqual(['content: +1 -1 lines (use --diff to show)']);
    expect(describeDifference(difference, plain, true)).toEqual(['content:', '@@ -1 +1 @@', '-a', '+b']);
  });

  test('escapes control characters in text from hosts', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'binary' }), (text) => {
        expect(printable(text)).not.toMatch(/[^\P{Cc}\t\n]/u);
      }),
    );
  });

  test('leaves ordinary text unchanged', () => {
    expect(describeFault({ ...fault, lastLines: ['\u001b[2J'] })).not.toMatch(/[^\P{Cc}\t\n]/u);
    expect(printable('a\tb\nünïcode ✓')).toBe('a\tb\nünïcode ✓');
  });

  test('shortens a multi-line command to one line', () => {
    const commandLine = (command: string) => describeFault({ ...fault, command }).split('\n')[1];
    expect(commandLine('sh -c #!/bin/sh\n# usage: signs FILE\nexit 1\n sh {}')).toBe(
      '  command: sh -c # usage: signs FILE …',
    );
    expect(commandLine('sh -c set -e\nfalse')).toBe('  command: sh -c set -e …');
    expect(commandLine('redis-server --test')).toBe('  command: redis-server --test');
  });

  test('draws graph edges from dependency to dependent', () => {
    const nodes = [
      { instance: redis, after: [], source },
      { instance: app, after: [redis], source },
    ];
    expect(graphText(nodes, 'dot')).toContain('"redis@db-1" -> "app@db-2";');
    expect(graphText(nodes, 'mermaid')).toContain('n0 --> n1');
    expect(graphText(nodes, 'lines')).toBe('redis@db-1\napp@db-2  after redis@db-1\n');
  });

  test('sizes table columns to the widest cell and trims trailing spaces', () => {
    expect(table(['A', 'B'], [['long cell', '']])).toBe('A          B\nlong cell\n');
    expect(table(['A'], [['x\u001b]0;title\u0007\nroot  linked']])).toBe('A\nx\\x1b]0;title\\x07 root  linked\n');
  });

  test('formats ages in the largest suitable unit', () => {
    expect([since(0, 5_000), since(0, 600_000), since(0, 7_200_000), since(0, 864_000_000)]).toEqual([
      '5 s',
      '10 min',
      '2 h',
      '10 d',
    ]);
  });
});

describe('exit status', () => {
  const ended = (outcome: string) =>
    viewOf(
      created,
      { event: 'ended', instance: redis, outcome, fault: null },
      { event: 'finished', outcome: 'ok', fault: null },
    );

  test.each([
    ['ok', 0, 0],
    ['changed', 0, 2],
    ['failed', 4, 4],
    ['unreachable', 8, 8],
  ])('%s exits with %d, or %d with --detailed-exitcode', (outcome, simple, detailed) => {
    expect(exitCodeOf(ended(outcome), false)).toBe(simple);
    expect(exitCodeOf(ended(outcome), true)).toBe(detailed);
  });

  test('exits with 130 if the run has not finished', () => {
    expect(exitCodeOf(viewOf(created), false)).toBe(130);
  });

  test('a plan with changes exits with 2 only with --detailed-exitcode', () => {
    const view = viewOf(created, planned, { event: 'finished', outcome: 'changed', fault: null });
    expect([exitCodeOf(view, false), exitCodeOf(view, true)]).toEqual([0, 2]);
  });
});

test('the host state warns about an expiring or expired certificate', () => {
  const after = (days: number) => ({ revoked: false, linked: true, certificateEnd: Date.now() + days * 86_400_000 });
  expect(hostState(after(30))).toBe('connected');
  expect(hostState(after(3.5))).toBe('connected, certificate expires in 3 days');
  expect(hostState({ ...after(-1), linked: false })).toBe('offline, certificate expired (re-enroll the host)');
  expect(hostState({ ...after(-1), revoked: true })).toBe('revoked');
});
