import type { Facts } from '@rolecall/protocol';
import { diskSpaceOf } from './disk-space.ts';
import { isRemote, type Mount, mountTable } from './mount-table.ts';
import type { FactSource } from './source.ts';

/** Network file systems can hang, and the total of ZFS varies. */
export const isMeasured = (mount: Mount): boolean => !isRemote(mount) && mount.type !== 'zfs';

/** Returns the persistent mounts. `size` is 0 unless `isMeasured`. */
export const readMounts = (source: FactSource): Promise<Facts['mounts']> =>
  Promise.all(
    mountTable(source).map(async (mount) => ({
      ...mount,
      size: isMeasured(mount) ? (await diskSpaceOf(source, mount.path)).size : 0,
    })),
  );
