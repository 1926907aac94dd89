import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { HostName } from '@rolecall/protocol';
import { Journal } from '../../packages/agent/src/state/journal/journal.ts';
import { Audit } from '../../packages/controller/src/store/audit-log/audit.ts';
import { markOf } from '../../packages/controller/src/store/hosts/report-marks.ts';
import { openSqlite } from '../../packages/controller/src/store/sqlite/engine.ts';

/** A program that acknowledges its writes, and a check that a copy of its files contains all of them. */
export interface Writer {
  readonly entry: string;
  /** Opens the files as their owner would after a restart, and returns the problems found. May also throw. */
  check(folder: string, acknowledged: number): Promise<readonly string[]>;
}

const EPOCH_MARK = 'a' as HostName;

export const storeWriter: Writer = {
  entry: join(import.meta.dirname, 'store-writer.entry.ts'),
  async check(folder, acknowledged) {
    const database = await openSqlite(join(folder, 'store.db'));
    try {
      const problems: string[] = [];
      const { integrity_check: integrity } =
        (await database.get<{ integrity_check: string }>('PRAGMA integrity_check')) ?? {};
      if (integrity !== 'ok') problems.push(`the store is damaged: ${integrity}`);
      const seq = (await markOf(database, EPOCH_MARK))?.seq ?? 0;
      if (seq < acknowledged) problems.push(`${acknowledged} was acknowledged and ${seq} is there`);
      const { rows, broken } = await new Audit(database).verify();
      if (broken !== null || rows !== seq) problems.push(`the mark is ${seq}, and of the audit ${rows} rows hold`);
      for (let n = 8; n <= acknowledged; n += 8) {
        const content = `blob ${n}`;
        const path = join(folder, 'blobs', createHash('sha256').update(content).digest('hex'));
        if (!existsSync(path) || readFileSync(path, 'utf8') !== content) problems.push(`${content} is not whole`);
      }
      return problems;
    } finally {
      await database.close();
    }
  },
};

export const journalWriter: Writer = {
  entry: join(import.meta.dirname, 'journal-writer.entry.ts'),
  async check(folder, acknowledged) {
    const journal = Journal.open(folder, { reserveBytes: 4_096 });
    const { lastSeq, acknowledged: freed } = journal.state;
    const problems = lastSeq < acknowledged ? [`${acknowledged} was acknowledged and ${lastSeq} is there`] : [];
    const { reports } = journal.read(journal.cursorAfter(freed), Number.MAX_SAFE_INTEGER);
    const seqs = reports.map(({ seq }) => seq);
    const expected = Array.from({ length: lastSeq - freed }, (_, i) => freed + 1 + i);
    if (seqs.join() !== expected.join())
      problems.push(`of the reports after ${freed}, ${seqs.length} of ${expected.length} are there`);
    await journal.close();
    return problems;
  },
};
