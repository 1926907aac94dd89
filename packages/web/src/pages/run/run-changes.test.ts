import type { StoredEvent } from '@rolecall/protocol';
import { emptyRun, follow, type RunView } from '@rolecall/protocol/run-view';
import { foldRows, isFoldRow } from '../../parts/change/fold-rows.ts';
import { changesIn } from './run-changes.ts';

const GUARD = '/usr/local/sbin/rolecall-guard-store';
const change = (action: string, kind: string, key: string, ...differences: readonly object[]) => ({
  action,
  kind,
  key,
  differences,
});
const value = (property: string, from: unknown, to: unknown) => ({ how: 'value', property, from, to });

/** Returns a run of a bundled role. The changes of an apply have an `outcome`. */
function runOf(mode: string, byHost: Readonly<Record<string, readonly object[]>>): RunView {
  const instances = Object.keys(byHost).map((host) => ({ instance: `store@${host}`, installed: true, job: null }));
  const events = Object.entries(byHost).flatMap(([host, changes]): readonly object[] => {
    const instance = `store@${host}`;
    if (mode === 'plan') return [{ event: 'planned', instance, outcome: 'changed', changes }];
    return changes.map((it) => ({
      event: 'reported',
      instance,
      report: { report: 'resource', change: it, outcome: 'outcome' in it ? it.outcome : 'changed' },
    }));
  });
  return [{ event: 'created', mode }, { event: 'graph', instances }, ...events]
    .map((body) => ({ seq: 0, at: 0, body }) as unknown as StoredEvent)
    .reduce(follow, emptyRun());
}

const linesOf = (run: RunView): readonly string[] =>
  foldRows(changesIn(run)).map((row) =>
    isFoldRow(row) ? `${row.title} (${row.items.length})` : `${row.change.action} ${row.change.key} on ${row.hosts}`,
  );

test('folds machinery and new files, but no removal, restart or change to an existing file', () => {
  const changes = [
    change('create', 'file', GUARD),
    change('create', 'file', '/opt/a'),
    change('create', 'file', '/opt/b'),
    change('update', 'file', '/etc/store.conf'),
    change('remove', 'file', `${GUARD}-old`),
    change('update', 'service', 'store', value('owed', ['restart: file:/etc/store.conf'], [])),
  ];
  expect(linesOf(runOf('plan', { a: changes, b: changes }))).toEqual([
    'start guard (1)',
    '2 new files and directories (2)',
    'update /etc/store.conf on a,b',
    `remove ${GUARD}-old on a,b`,
    'update store on a,b',
  ]);
});

test('does not fold a failed result, even if the same change succeeded elsewhere', () => {
  const guard = change('create', 'file', GUARD);
  expect(linesOf(runOf('apply', { a: [guard], b: [{ ...guard, outcome: 'failed' }] }))).toEqual([
    'start guard (1)',
    `create ${GUARD} on b`,
  ]);
});

test("keeps one host's restart apart from another's start", () => {
  const start = change('update', 'service', 'store', value('running', false, true));
  const restart = change('update', 'service', 'store', value('owed', ['restart: file:/etc/store.conf'], []));
  expect(linesOf(runOf('plan', { a: [start], b: [restart], c: [restart] }))).toEqual([
    'update store on a',
    'update store on b,c',
  ]);
});

test('lists a file once for ten thousand hosts, and notes that its content differs', () => {
  const hosts = Array.from({ length: 10_000 }, (_, i) => [
    `db-${i}`,
    [change('update', 'file', '/etc/id', value('content', '', `${i}`))],
  ]);
  const changes = changesIn(runOf('plan', Object.fromEntries(hosts)));
  expect(changes.map(({ hosts, isUniform }) => [hosts.length, isUniform])).toEqual([[10_000, false]]);
});
