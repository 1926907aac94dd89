import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { writePart } from './catalog.ts';
import { readCheckedCatalog } from './checked-catalog.ts';
import { directoryStorage } from './directory.ts';

const root = mkdtempSync(join(tmpdir(), 'catalog-'));
afterAll(() => rmSync(root, { recursive: true }));

test('a backup is no longer complete once its snapshot is gone', async () => {
  const storage = directoryStorage(root, 'ledger');
  await writePart(storage, {
    ...{ format: 1, id: '20270101-000000-abcde', host: 'db', members: ['db'], state: 'complete' },
    ...{ started: 0, updated: 0, store: 'restic', snapshot: 'abcdef01' },
  });
  await storage.write('restic/snapshots/abcdef0123', '');
  expect(await readCheckedCatalog(storage)).toMatchObject({ parts: [{ state: 'complete' }], unreadable: [] });
  rmSync(join(root, 'ledger/restic'), { recursive: true });
  expect(await readCheckedCatalog(storage)).toMatchObject({
    parts: [{ state: 'failed', error: 'its data is missing from the repository' }],
    unreadable: ['restic/snapshots/abcdef01'],
  });
});
