import { writeSync } from 'node:fs';
import { join } from 'node:path';
import type { HostId, HostName } from '@rolecall/protocol';
import { Blobs } from '../../packages/controller/src/content/blobs/blobs.ts';
import { recordAuditEntry } from '../../packages/controller/src/store/access/audit.ts';
import { commit } from '../../packages/controller/src/store/core/commit.ts';
import { enrolHost } from '../../packages/controller/src/store/hosts/hosts.ts';
import { setMark } from '../../packages/controller/src/store/hosts/report-marks.ts';
import { openSqlite } from '../../packages/controller/src/store/sqlite/engine.ts';

/**
 * Writes to the store like a controller, as fast as possible, and prints each sequence number that a controller would
 * acknowledge.
 */
const folder = process.argv[2] ?? '';
const host = 'a' as HostName;
const database = await openSqlite(join(folder, 'store.db'));
const blobs = new Blobs(database, join(folder, 'blobs'));
await commit(database, enrolHost(host, {}, { id: 'a' as HostId, serial: '1', notAfter: 0, sealingKey: '' }));

for (let seq = 1; ; seq++) {
  if (seq % 8 === 0) await blobs.put(Buffer.from(`blob ${seq}`));
  await commit(
    database,
    setMark(host, { epoch: 'epoch', seq }),
    recordAuditEntry({ operator: 'host a', verb: 'report', subject: `${seq} ${'x'.repeat(seq % 512)}` }),
  );
  writeSync(1, `${seq}\n`);
}
