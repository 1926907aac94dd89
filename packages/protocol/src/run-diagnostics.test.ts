import { diagnostic, readable } from './diagnostic.ts';
import { describeWarning, diagnosticsOf, isRemark, mergeDiagnostics, needsAttention } from './run-diagnostics.ts';
import type { RunEvent } from './run-event.ts';
import { emptyRun, follow } from './run-view.ts';

const diagnosticsIn = (created: object, ...bodies: readonly object[]) =>
  diagnosticsOf(
    [{ event: 'created', site: 'shop', intent: { is: 'converge' }, ...created }, ...bodies].reduce(
      (run: ReturnType<typeof emptyRun>, body, seq) => follow(run, { seq, at: 0, body: body as RunEvent }),
      emptyRun(),
    ),
  );

const planned = (instance: string, more: object) => ({
  event: 'planned',
  instance,
  outcome: 'ok',
  changes: [],
  warnings: [],
  fault: null,
  ...more,
});

const SKIPPED = { kind: 'file', key: '/etc/motd', sentence: 'not checked', code: 'check_skipped' };

test('lists a warning once, with its hosts and the hint of its code', () => {
  const events = ['app@a', 'app@b', 'db@a'].map((instance) => planned(instance, { warnings: [SKIPPED] }));
  expect(diagnosticsIn({}, ...events)).toEqual([
    {
      code: 'check_skipped',
      severity: 'warning',
      subject: 'file /etc/motd',
      hosts: ['a', 'b'],
      message: 'not checked',
      hint: expect.stringContaining('check it yourself'),
    },
  ]);
});

test.each([
  [{ code: 'check_skipped' }, 'file /etc/motd', true],
  [{ code: 'check_skipped', subject: 'file /etc/motd' }, 'file /etc/motd', true],
  [{ code: 'check_skipped', subject: 'file /etc/motd' }, 'file /etc/motd.d', false],
  [{ code: 'check_skipped', subject: 'site.ts' }, 'site.ts:7:3', true],
  [{ code: 'check_skipped', subject: 'shop/site.ts' }, '../site.ts:7:3', true],
  [{ code: 'check_skipped', subject: 'site.ts:7:3' }, 'site.ts:8:3', false],
  [{ code: 'shell_line' }, 'file /etc/motd', false],
])('%j accepts a warning about %s: %s', (acceptance, subject, isAccepted) => {
  const acceptances = [{ ...acceptance, reason: 'known' }];
  const warning = describeWarning({ code: 'check_skipped', message: 'not checked' }, { subject }, acceptances);
  expect([warning.accepted, needsAttention(warning)]).toEqual(isAccepted ? ['known', false] : [undefined, true]);
});

test('a site cannot accept an error, and a deferred instance is not one', () => {
  const found = diagnosticsIn(
    { acceptWarnings: [{ code: 'check_skipped', reason: 'known' }] },
    planned('app@a', { outcome: 'failed', fault: { code: 'check_skipped', message: 'broken', hint: 'mend it' } }),
    planned('app@b', { outcome: 'skipped', fault: { code: 'deferred', message: 'later' } }),
  );
  expect(found).toEqual([
    { code: 'check_skipped', severity: 'error', subject: 'app', hosts: ['a'], message: 'broken', hint: 'mend it' },
  ]);
});

test('distinguishes remarks from warnings in each form', () => {
  const notes = [
    { note: 'it takes a while' },
    { note: 'warning: from an earlier release' },
    { note: `warning: ${diagnostic('shop.cold', 'cold', 'warm it')}` },
    { note: 'by the way', code: 'playbook_detail' },
  ];
  expect(notes.map(isRemark)).toEqual([true, false, false, false]);
  expect(diagnosticsIn({}, ...notes.map((note) => ({ event: 'noted', about: 'app', ...note })))).toMatchObject([
    { severity: 'warning', code: 'role_warning', message: 'from an earlier release' },
    { severity: 'warning', code: 'shop.cold', message: 'cold', hint: 'warm it' },
    { severity: 'note', code: 'playbook_detail' },
  ]);
});

test('a preflight error is a warning if its check was skipped', () => {
  const finding = { check: 'memory', code: 'memory_short', severity: 'error', host: 'a', use: 'db', what: 'memory' };
  const event = {
    event: 'preflight',
    findings: [{ ...finding, measured: '1 GiB', wanted: '2 GiB', todo: 'add some' }],
  };
  const described = { subject: 'db', hosts: ['a'], message: 'memory: 1 GiB; expected: 2 GiB', hint: 'add some' };
  expect(diagnosticsIn({}, event)).toMatchObject([{ ...described, severity: 'error' }]);
  expect(diagnosticsIn({ skips: ['memory'] }, event)).toMatchObject([
    { ...described, severity: 'warning', message: `${described.message} (check skipped: memory)` },
  ]);
});

test('lists a shell line once, although the compiler and the controller both find it', () => {
  const at = (subject: string, message: string) => describeWarning({ code: 'shell_line', message }, { subject });
  const compiled = [at('my/site.ts:7:30', "'|' needs a shell"), at('my/site.ts:9:30', "'|' needs a shell")];
  const computed = at('app', "site.ts:12:5: '&&' needs a shell");
  expect(mergeDiagnostics([...compiled, at('app', "site.ts:7:5: '|' needs a shell"), computed])).toEqual([
    ...compiled,
    computed,
  ]);
});

test("makes the warnings in a program's output readable", () => {
  expect(readable('warning: a [code: x.y]\nother [code: 1] text\nwarning: b [hint: do [this]] [code: z]')).toBe(
    'warning: a [x.y]\nother [code: 1] text\nwarning: b; do [this] [z]',
  );
});
