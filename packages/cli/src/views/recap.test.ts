import type { Change, RunEvent } from '@rolecall/protocol';
import { withTransaction } from '@rolecall/protocol/package-transaction';
import { emptyRun, follow } from '@rolecall/protocol/run-view';
import { recapText } from './recap.ts';
import { styleFor } from './style.ts';

const plain = styleFor({ isTTY: false } as NodeJS.WriteStream);
const skipped = (instance: string, fault: object) => ({ event: 'ended', instance, outcome: 'skipped', fault });

/** Returns the recap of a failed run that contains only these events. */
const recapOf = (...bodies: readonly object[]): readonly string[] =>
  recapText(
    [
      { event: 'created', run: 'r-1', mode: 'apply', intent: { is: 'converge' }, site: 'example' },
      ...bodies,
      { event: 'finished', outcome: 'failed', fault: null },
    ]
      .map((body, i) => ({ seq: i + 1, at: i * 1000, body: body as RunEvent }))
      .reduce(follow, emptyRun()),
    plain,
  ).split('\n');

test('explains why an instance was skipped, with a hint', () => {
  const lines = recapOf(
    skipped('db.replication@-', {
      code: 'locked',
      message: 'schema of db is held by backup db, which has begun and is not finished',
      hint: 'go on with it by the same command',
    }),
  );
  expect(lines.slice(0, 2)).toEqual([
    'skipped db.replication: schema of db is held by backup db, which has begun and is not finished',
    '  go on with it by the same command',
  ]);
});

test('prints a shared reason once', () => {
  const down = { code: 'too_many_down', message: 'db@db-1 is failed: taking this one down too would be more than 1' };
  const lines = recapOf(skipped('db@db-2', down), skipped('db@db-3', down));
  expect(lines.filter((line) => line.includes('too would be'))).toEqual([
    'skipped db@db-[2-3]: db@db-1 is failed: taking this one down too would be more than 1',
  ]);
});

test('omits skips that are caused by an upstream failure', () => {
  const lines = recapOf(skipped('app@db-2', { code: 'upstream', message: 'db@db-1, which it uses, is failed' }));
  expect(lines.join()).not.toContain('which it uses');
});

test('notes that only part of the site was selected', () => {
  const part = { event: 'created', run: 'r-1', mode: 'apply', intent: { is: 'converge' }, site: 'shop', tags: ['web'] };
  expect(recapOf(part)).toContain('Partial run (--tags web): the rest of shop is not affected.');
  expect(recapOf().join()).not.toContain('Partial run');
});

test('keeps --limit in the command to continue a failed destroy', () => {
  const created = { event: 'created', run: 'r-1', mode: 'apply', intent: { is: 'destroy' }, limit: 'tier = staging' };
  expect(recapOf(created).join('\n')).toContain("again with --limit 'tier = staging'");
});

test('names the package versions that differ from the plan', () => {
  const source = { file: 'site.ts', line: 1, column: 1 };
  const installing = (to: string) =>
    withTransaction(
      { index: 0, kind: 'package', key: 'app', action: 'create', differences: [], source } as unknown as Change,
      {
        steps: [
          { action: 'install', name: 'app', from: null, to: '1' },
          { action: 'upgrade', name: 'lib', from: '1', to },
        ],
      },
    );
  const eventsOf = (instance: string, version: string) => [
    { event: 'planned', instance, outcome: 'changed', changes: [installing('2')], okCount: 0, warnings: [] },
    { event: 'reported', instance, report: { report: 'resource', change: installing(version), outcome: 'changed' } },
  ];
  const lines = recapOf(...eventsOf('app@web-1', '9'), ...eventsOf('app@web-2', '9'), ...eventsOf('app@web-3', '2'));
  expect(lines.slice(0, -4)).toEqual([
    'Package changes that the plan did not show (app@web-[1-2]):',
    '  upgrade: lib 1 → 9',
  ]);
});

test('prints the command to roll back if something has changed', () => {
  const report = { report: 'resource', change: { kind: 'file', key: '/etc/shop' }, outcome: 'changed' };
  const changed = { event: 'reported', instance: 'shop@a', report };
  expect(recapOf(changed)).toContain('roll back with: controller rollback r-1');
  expect(recapOf().join()).not.toContain('roll back');
});

test('lists the site parameters', () => {
  const parameters = { version: '1.4', greeting: 'Good\u001b day' };
  const given = { event: 'created', run: 'r-1', mode: 'apply', intent: { is: 'converge' }, site: 'shop', parameters };
  expect(recapOf(given)).toContain('Parameters: version=1.4 greeting="Good\\u001b day"');
  expect(recapOf().join()).not.toContain('Parameters');
});

test.each([
  [{ is: 'converge' }, 'resume with: controller apply SITE --resume r-1'],
  [
    { is: 'recipe', recipe: 'runbook', use: 'flush', given: {} },
    'Fix the cause, then run: controller runbook flush --site-name shop',
  ],
  [
    { is: 'recipe', recipe: 'restore', use: 'db', host: null, to: null, given: { at: '2026-01-02 03:04' } },
    "Fix the cause, then run: controller restore db --with at='2026-01-02 03:04'",
  ],
  [{ is: 'destroy' }, 'Fix the cause, then destroy the site shop again'],
  [{ is: 'undo', run: 'r-0' }, 'Fix the cause, then run: controller rollback r-0'],
])('prints the command to continue a failed run: %j', (intent, line) => {
  expect(recapOf({ event: 'created', run: 'r-1', mode: 'apply', intent, site: 'shop' })).toContain(line);
});
