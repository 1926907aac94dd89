import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseListing } from '../released/listing.ts';

const ROOT = join(import.meta.dirname, '../..');

// If this fails, restore the name. To rename something, keep the old name as an alias.
test('every released command, flag, SDK export, JSON field, route and diagnostic code still exists', () => {
  const released = parseListing(readFileSync(join(ROOT, 'test/released/interface.txt'), 'utf8'));
  const listing = execFileSync(process.execPath, ['test/released/extract.ts'], {
    cwd: ROOT,
    maxBuffer: 16 * 1024 ** 2,
  });
  const current = new Set(parseListing(listing.toString()));
  expect(released.length).toBeGreaterThan(5_000);
  expect(released.filter((entry) => !current.has(entry))).toEqual([]);
});
