import { copyFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Journal } from './journal.ts';

/** Written by a 0.1.0 agent that was killed while installing nginx. Redis had been applied but not yet acknowledged. */
const RELEASED = join(import.meta.dirname, 'fixtures/0.1.0.journal');

test('reads and continues a journal written by release 0.1.0', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'journal-released-'));
  try {
    copyFileSync(RELEASED, join(directory, '00000001.journal'));
    const journal = Journal.open(directory, { reserveBytes: 4096 });
    expect(journal.state).toMatchObject({
      term: 4,
      lastSeq: 2,
      acknowledged: 0,
      active: [
        { next: 0, message: { catalog: 'b'.repeat(64) }, writing: [{ change: { kind: 'package', key: 'nginx' } }] },
      ],
      finished: [{ seq: 2, body: { outcome: 'changed' } }],
      ledger: {
        instances: {
          'redis@db-1': { catalogs: ['a'.repeat(64)], others: {} },
          'app@db-1': { others: { 'package:nginx': { catalog: 'b'.repeat(64), index: 0 } } },
        },
        made: { 'file:/etc/redis/redis.conf': true, 'package:nginx': true },
      },
    });
    const { reports } = journal.read(journal.cursorAfter(0), 1e9);
    expect(reports.map(({ seq, body }) => [seq, body.report])).toEqual([
      [1, 'resource'],
      [2, 'finished'],
    ]);
    expect(journal.report({ report: 'command', command: 'next', exitCode: 0, signal: null })).toBe(3);
    await journal.close();
  } finally {
    rmSync(directory, { recursive: true });
  }
});

// Written by commits efc4cbca and 090b9792: three applies and a rollback. Format 4 also has warnings and two recipes.
test.each([
  [3, 13],
  [4, 20],
])('reads and continues a format %i journal', async (format, lastSeq) => {
  const directory = mkdtempSync(join(tmpdir(), 'journal-released-'));
  try {
    copyFileSync(join(import.meta.dirname, `fixtures/format-${format}.journal`), join(directory, '00000001.journal'));
    const journal = Journal.open(directory, { reserveBytes: 4096 });
    expect(journal.state).toMatchObject({
      lastSeq,
      acknowledged: lastSeq,
      active: [],
      ledger: { made: { 'file:/etc/word': true, 'file:/etc/version': true } },
    });
    expect(journal.report({ report: 'command', command: 'next', exitCode: 0, signal: null })).toBe(lastSeq + 1);
    await journal.close();
  } finally {
    rmSync(directory, { recursive: true });
  }
});
