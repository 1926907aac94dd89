import { statfsSync } from 'node:fs';
import { requireSpace } from './free-space.ts';

test('a backup that is too large is refused, or gets a warning if it has hard links', async () => {
  const { blocks, bsize } = statfsSync('/dev/shm');
  const warnings: string[] = [];
  // Two directories on one volume share its space.
  const check = (bytes: number, hasHardLinks: boolean) =>
    requireSpace({ warn: (message) => void warnings.push(message) }, ['/dev/shm', '/dev/shm/.'], {
      bytes,
      hasHardLinks,
    });
  await check(1, false);
  await expect(check(blocks * bsize + 1, false)).rejects.toThrow('add space');
  await check(blocks * bsize + 1, true);
  expect(warnings).toEqual([expect.stringContaining('are free in /dev/shm')]);
});
