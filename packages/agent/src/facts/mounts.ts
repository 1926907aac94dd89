import type { Facts } from '@rolecall/protocol';
import { diskSpaceOf } from './disk-space.ts';
import { isRemote, mountTable } from './mount-table.ts';
import type { FactSource } from './source.ts';

/** Returns the persistent mounts. `size` is 0 for network file systems, which can hang, and ZFS, whose total varies. */
export const readMounts = (source: FactSource): Promise<Facts['mounts']> =>
  Promise.all(
    mountTable(source).map(async (mount) => ({
      ...mount,
      size: isRemote(mount) || mount.type === 'zfs' ? 0 : (await diskSpaceOf(source, mount.path)).size,
    })),
  );
