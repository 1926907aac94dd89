import { withLostExtras } from './file-extras.ts';
import type { SnapshotRecord } from './record.ts';

test('reports attributes that could be listed neither before nor after a change', async () => {
  // The path exists only for this process, so the program that lists attributes fails.
  const path = `/proc/self/task/${process.pid}`;
  const record: Partial<SnapshotRecord> = { extras: [{ path, what: 'any extended attributes' }] };
  expect(await withLostExtras([record as SnapshotRecord])).toMatchObject([
    { unsaved: `any extended attributes of ${path}` },
  ]);
});
