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

test('holds the backup before one during which the data was deleted', async () => {
  expect(await heldAmong('count rows 1000', 'count rows 1000 0', 'count rows 0')).toEqual(['0', '1']);
});

test('an older copy does not end a hold that began with an empty server', async () => {
  const at = (position: number, rows = 100) => `position ${position}\ncount rows ${rows}`;
  expect(await heldAmong(at(100), at(101, 0), at(50), at(120))).toEqual(['0', '1', '2']);
});
