import type { ArtifactRow } from '@rolecall/protocol';
import { heldBackups } from './held-backups.ts';

async function heldAmong(...manifests: readonly string[]): Promise<readonly string[]> {
  const rows = manifests.map(
    (_, added) =>
      ({
        sha256: `${added}`,
        name: 'db.manifest',
        version: `${added}`,
        size: 1,
        added,
        operator: 'host a',
      }) as ArtifactRow,
  );
  const get = async (hash: string) => Buffer.from(`identity a\n${manifests[Number(hash)]}\n`);
  return [...(await heldBackups(rows, { get })).keys()];
}

test('a hold ends when the counts recover, but not when an older copy catches up', async () => {
  expect(await heldAmong('count rows 100', 'count rows 10', 'count rows 89')).toEqual(['0', '1']);
  expect(await heldAmong('count rows 100', 'count rows 10', 'count rows 90')).toEqual([]);
  expect(await heldAmong('position 5', 'position 4', 'position 6')).toEqual(['0', '1']);
});

test('a dropped database holds a backup only if it had a tenth of the data', async () => {
  expect(await heldAmong('count shop 90\ncount other 9', 'count shop 90')).toEqual([]);
  expect(await heldAmong('count shop 90\ncount other 10', 'count shop 90')).toEqual(['0', '1']);
});
