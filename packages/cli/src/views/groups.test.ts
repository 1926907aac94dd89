import { jest } from '@jest/globals';
import type { RunEvent } from '@rolecall/protocol';
import { foldNames } from '@rolecall/protocol/fold-names';
import { withoutOwnNames } from '@rolecall/protocol/own-names';
import { emptyRun, follow, type RunView } from '@rolecall/protocol/run-view';
import * as fc from 'fast-check';
import { doneText } from './done-text.ts';
import { lineView } from './live.ts';
import { planSections } from './plan-text.ts';
import { progressLines, progressOf } from './progress.ts';
import { recapText } from './recap.ts';
import { styleFor } from './style.ts';
import { treeLines } from './tree.ts';

const style = styleFor({ isTTY: false } as NodeJS.WriteStream);
const source = { file: 'site.ts', line: 7, column: 3 };
const created = { event: 'created', run: 'r-1', mode: 'apply', intent: { is: 'converge' }, site: 'example' };
const hostsTo = (count: number) => Array.from({ length: count }, (_, i) => `db-${i + 1}`);

const viewOf = (...bodies: readonly object[]): RunView =>
  [created, ...bodies]
    .map((body, i) => ({ seq: i + 1, at: i * 1000, body: body as RunEvent }))
    .reduce(follow, emptyRun());

const change = (
  kind: string,
  key: string,
  action: string,
  values: Readonly<Record<string, readonly unknown[]>> = {},
) => ({
  ...{ index: 0, kind, key, action, source },
  differences: Object.entries(values).map(([property, [from, to]]) => ({ how: 'value', property, from, to })),
});

const planned = (host: string, changes: readonly object[], more: object = {}) => ({
  ...{ event: 'planned', instance: `redis@${host}`, outcome: 'changed', changes, okCount: 2 },
  ...{ drains: false, simulated: null, warnings: [], fault: null, ...more },
});

function linesOf(view: RunView, diff = false): readonly string[] {
  const { details, ending } = planSections(view, { style, diff }, []);
  return [...details, ...ending.slice(-1)].flatMap((line) => line.split('\n'));
}

describe('host name folding', () => {
  test.each([
    [['db-1', 'db-2', 'db-3'], 'db-[1-3]'],
    [['db-3', 'cache', 'db-1'], 'db-[1,3],cache'],
    [['n9', 'n10', 'n09'], 'n[9,09-10]'],
    [['r1-n1', 'r1-n2', 'r2-n1', 'r2-n2'], 'r[1-2]-n[1-2]'],
    [['r1-n1', 'r2-n2'], 'r1-n1,r2-n2'],
    [['db-1'], 'db-1'],
  ])('%j fold to %s', (names, folded) => {
    expect(foldNames(names)).toBe(folded);
  });

  test('folded names expand back to the original set', async () => {
    const unfold = (text: string): readonly string[] => {
      const [, before = '', list, after = ''] = /^([^[]*)\[([^\]]*)\](.*)$/.exec(text) ?? [];
      if (list === undefined) return [text];
      return list.split(',').flatMap((piece) => {
        const [from = '', to = from] = piece.split('-');
        const count = Number(to) - Number(from) + 1;
        const numbers = Array.from({ length: count }, (_, i) => String(Number(from) + i).padStart(from.length, '0'));
        return numbers.flatMap((number) => unfold(`${before}${number}${after}`));
      });
    };
    const name = fc.stringMatching(/^[ab]-?[0-9]{1,2}(-[0-2]x?)?$/);
    await fc.assert(
      fc.property(fc.uniqueArray(name, { minLength: 1 }), (names) => {
        const pieces = foldNames(names, Number.POSITIVE_INFINITY).match(/(\[[^\]]*\]|[^,[])+/g) ?? [];
        expect(pieces.flatMap(unfold).toSorted()).toEqual(names.toSorted());
      }),
    );
  });

  test('counts the names that do not fit', () => {
    expect(foldNames(['a', 'b', 'c-1', 'c-2', 'd'], 3)).toBe('a,b and 3 more');
  });

  test('merges texts that differ only in their own host name', () => {
    const entries = ['db-1', 'db-2'].map((host) => ({ host, text: `/etc/${host}.pem of db-1` }));
    expect(withoutOwnNames(entries)).toEqual(entries.map(({ text }) => text));
    const own = ['db-1', 'db-10'].map((host) => ({ host, text: `/etc/${host}.pem` }));
    expect(withoutOwnNames(own)).toEqual(['/etc/<host>.pem', '/etc/<host>.pem']);
  });
});

describe('hosts with similar changes', () => {
  test('share one block, with host-specific values annotated', () => {
    const view = viewOf(
      ...hostsTo(3).map((host, i) =>
        planned(host, [
          change('package', 'redis', 'create'),
          ...(i === 0 ? [] : [change('file', '/etc/replica', 'create')]),
          change('file', `/etc/ssl/${host}.pem`, 'create'),
          change('file', '/etc/redis', 'update', { port: [1, 2], bind: ['old', i === 2 ? 'c' : 'a'] }),
        ]),
      ),
    );
    expect(linesOf(view)).toEqual([
      'redis@db-[1-3]',
      '  + package redis  site.ts:7:3',
      '  + file /etc/replica  site.ts:7:3  (only db-[2-3])',
      '  + file /etc/ssl/<host>.pem  site.ts:7:3',
      '  ~ file /etc/redis  site.ts:7:3',
      '      port: 1 → 2',
      '      bind: "old" → "a"  (only db-[1-2])',
      '      bind: "old" → "c"  (only db-3)',
      'Plan: 8 to create, 3 to change, 6 unchanged.',
    ]);
  });

  test('fit on one screen regardless of their number, unless --diff is given', () => {
    const view = viewOf(
      ...hostsTo(1000).map((host, i) => planned(host, [change('file', '/etc/redis', 'update', { bind: [0, i + 1] })])),
    );
    expect(linesOf(view)).toEqual([
      'redis@db-[1-1000]',
      '  ~ file /etc/redis  site.ts:7:3',
      '      bind: 0 → 1  (only db-1)',
      '      bind: 0 → 2  (only db-2)',
      '      bind: 0 → 3  (only db-3)',
      '      bind: 997 more values on db-[4-1000] (use --diff to show)',
      'Plan: 1000 to change, 2000 unchanged.',
    ]);
    expect(linesOf(view, true)).toContain('      bind: 0 → 1000  (only db-1000)');
  });

  test('a host with different changes gets its own block', () => {
    const same = [change('file', '/etc/a', 'update')];
    const fresh = [change('package', 'redis', 'create'), change('file', '/etc/a', 'create')];
    const view = viewOf(planned('db-1', same), planned('db-4', fresh), planned('db-2', same));
    expect(linesOf(view).filter((line) => line.startsWith('redis'))).toEqual(['redis@db-[1-2]', 'redis@db-4']);
  });

  test('a reason is shown with the hosts that it applies to', () => {
    const because = (reason: string) => [{ ...change('service', 'redis', 'update'), reason }];
    const lines = (...reasons: readonly string[]) =>
      linesOf(viewOf(...reasons.map((reason, i) => planned(`db-${i + 1}`, because(reason))))).slice(1, -1);
    expect(lines('ends 2 connections', 'ends 2 connections')).toEqual([
      '  ~ service redis  site.ts:7:3  (ends 2 connections)',
    ]);
    expect(lines('ends 2 connections', 'ends 3 connections')).toEqual([
      '  ~ service redis  site.ts:7:3',
      '      (ends 2 connections)  (only db-1)',
      '      (ends 3 connections)  (only db-2)',
    ]);
  });

  test('a shared failure is shown once, in both the plan and the recap', () => {
    const fault = (host: string) => ({ code: 'x', message: `${host} is not linked`, hint: 'switch it on' });
    const lost = hostsTo(3).map((host) =>
      planned(host, [], { outcome: 'unreachable', okCount: 0, fault: fault(host) }),
    );
    expect(linesOf(viewOf(...lost)).slice(0, 2)).toEqual([
      'redis@db-[1-3] unreachable: <host> is not linked [x]',
      '    switch it on',
    ]);
    const ended = hostsTo(3).map((host) => ({
      ...{ event: 'ended', instance: `redis@${host}`, outcome: 'unreachable', fault: fault(host) },
    }));
    expect(
      recapText(viewOf(...ended), style)
        .split('\n')
        .slice(0, 3),
    ).toEqual([
      'unreachable redis@db-[1-3]: <host> is not linked [x]',
      '  switch it on',
      'db-[1-3]  unreachable=1 each',
    ]);
  });
});

describe('a run', () => {
  const reported = (host: string, outcome: string, resourceChange: object) => ({
    ...{ event: 'reported', instance: `redis@${host}` },
    report: { report: 'resource', assignment: 'x', change: resourceChange, outcome, durationMs: 1 },
  });

  test('lists what it did to each resource', () => {
    const file = change('file', '/etc/redis', 'update', { port: [1, 2] });
    const view = viewOf(
      reported('db-1', 'changed', file),
      reported('db-2', 'changed', file),
      reported('db-2', 'failed', change('service', 'redis', 'update')),
    );
    expect(doneText(view, { style, diff: false }).split('\n')).toEqual([
      'redis@db-[1-2]',
      '  ~ file /etc/redis  site.ts:7:3',
      '      port: 1 → 2',
      '  ~ service redis  site.ts:7:3  failed  (only db-2)',
      '',
    ]);
  });

  test('shows its commands and their timings with -v', () => {
    const { report, ...common } = reported('db-1', 'changed', change('service', 'redis', 'update'));
    const commands = [{ command: 'systemctl restart redis', durationMs: 1_240 }];
    const view = viewOf({ ...common, report: { ...report, durationMs: 1_500, commands } });
    expect(doneText(view, { style, diff: false, verbose: true }).split('\n')).toEqual([
      'redis@db-1',
      '  ~ service redis  site.ts:7:3',
      '      $ systemctl restart redis  1.2 s',
      '      took 1.5 s',
      '',
    ]);
  });

  test('shows hosts in the same state on one line', () => {
    const assigned = hostsTo(40).map((host) => ({
      ...{ event: 'assigned', instance: `redis@${host}`, assignment: `r-1/redis@${host}/converge/1` },
    }));
    expect(treeLines(viewOf(...assigned), style, 12)).toEqual([
      '0 of 40 instances finished',
      '  db-[1-40]  redis  working',
    ]);
    expect(progressLines(['db-1', 'db-2'].map((who) => ({ who, what: 'redis | started' })))).toEqual([
      'db-[1-2] | redis | started',
    ]);
  });

  test('shows remaining work, offline hosts and idle time', () => {
    const assigned = (host: string) => ({
      ...{ event: 'assigned', instance: `redis@${host}`, assignment: `r-1/redis@${host}/converge/1` },
    });
    const [file, pkg] = [change('file', '/etc/redis', 'update'), change('package', 'asks', 'create')];
    const view = viewOf(
      ...hostsTo(3).flatMap((host) => [planned(host, [file, pkg]), assigned(host)]),
      { event: 'reported', instance: 'redis@db-3', report: { report: 'accepted', assignment: 'x' } },
      { event: 'linked', host: 'db-2', linked: false },
      { event: 'linked', host: 'db-3', linked: false },
      reported('db-1', 'changed', file),
    );
    expect(treeLines(view, style, 12, 180_000)).toEqual([
      '0 of 3 instances finished, no activity for 3 min',
      '  db-1  redis  working: 1 planned change left',
      '  db-2  redis  offline: waiting for the host to reconnect',
      '  db-3  redis  offline: work in progress continues on the host',
    ]);
  });

  test('does not show a staged member as changing while it waits for its turn', () => {
    const assignment = 'r-1/redis@db-2/stage/1';
    const staging = { event: 'assigned', instance: 'redis@db-2', assignment };
    const report = { report: 'finished', assignment, outcome: 'changed', counts: { ok: 0 } };
    const staged = { event: 'reported', instance: 'redis@db-2', report };
    expect(progressOf({ body: staging } as never, style)).toEqual({ who: 'db-2', what: 'redis | staging' });
    expect(treeLines(viewOf(staging), style, 12)[1]).toBe('  db-2  redis  working: staging');
    expect(treeLines(viewOf(staging, staged), style, 12)[1]).toBe('  db-2  redis  waiting');
  });

  test('drops the reason for a wait once it no longer holds', () => {
    const heldBy = (reason: string) => ({ event: 'held', instance: 'redis@db-2', holds: [{ gate: 'order', reason }] });
    const started = { event: 'assigned', instance: 'redis@db-1', assignment: 'r-1/redis@db-1/converge/1' };
    const ended = { event: 'ended', instance: 'redis@db-1', outcome: 'changed', fault: null };
    const lastLine = (...events: readonly object[]) => treeLines(viewOf(...events), style, 12).at(-1);
    expect(lastLine(heldBy('redis@db-1 goes first'), started)).toBe('  db-2  redis  waiting: redis@db-1 goes first');
    expect(lastLine(heldBy('redis@db-1 goes first'), started, ended)).toBe('  db-2  redis  waiting');
    expect(lastLine(heldBy('redis@db-1 has not started yet'), started)).toBe('  db-2  redis  waiting');
  });

  test('prints its status after minutes of silence, even without a terminal', () => {
    jest.useFakeTimers();
    const written: string[] = [];
    const live = lineView({ write: (text: string) => written.push(text) } as never);
    live.see({ seq: 1, at: 0, body: created as never });
    jest.advanceTimersByTime(250_000);
    live.end();
    jest.advanceTimersByTime(900_000);
    jest.useRealTimers();
    expect(written).toEqual(
      [60, 120, 240].map(
        (seconds) => `0 of 0 instances finished, no activity for ${seconds < 120 ? '60 s' : `${seconds / 60} min`}\n`,
      ),
    );
  });
});
