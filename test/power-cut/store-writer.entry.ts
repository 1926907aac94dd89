import { writeSync } from 'node:fs';
import { join } from 'node:path';
import type { HostId, HostName } from '@rolecall/protocol';
import { Blobs } from '../../packages/controller/src/content/blobs/blobs.ts';
import { Audit } from '../../packages/controller/src/store/audit-log/audit.ts';
import { Database } from '../../packages/controller/src/store/database.ts';
import { enrolHost } from '../../packages/controller/src/store/hosts.ts';
import { setMark } from '../../packages/controller/src/store/report-marks.ts';

/**
 * Writes to the store like a controller, as fast as possible, and prints each sequence number that a controller would
 * acknowledge.
 */
const folder = process.argv[2] ?? '';
const host = 'a' as HostName;
const database = new Database(join(folder, 'store.db'));
const blobs = new Blobs(database, join(folder, 'blobs'));
const audit = new Audit(database);
enrolHost(host, {}, { id: 'a' as HostId, serial: '1', notAfter: 0, sealingKey: '' }).applyTo(database);

for (let seq = 1; ; seq++) {
  if (seq % 8 === 0) blobs.put(Buffer.from(`blob ${seq}`));
  database.transaction(() => {
    setMark(host, { epoch: 'epoch', seq }).applyTo(database);
    audit.record({ operator: 'host a', verb: 'report', subject: `${seq} ${'x'.repeat(seq % 512)}` });
  });
  writeSync(1, `${seq}\n`);
}
