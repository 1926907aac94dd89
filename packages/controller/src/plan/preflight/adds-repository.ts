import type { HostName } from '@rolecall/protocol';
import { someAsync } from '../../async-arrays.ts';
import { resourcesIn } from '../../content/blobs/resources-in.ts';
import type { BlobGrants } from '../../contract/hub.ts';
import type { PreparedInstance } from '../index.ts';

/** Whether the apply adds an apt repository to a host, in which case apt's current install candidates may change. */
export const addsRepository = async (
  blobs: Pick<BlobGrants, 'get'>,
  instances: readonly Pick<PreparedInstance, 'host' | 'catalog'>[],
  on: HostName,
): Promise<boolean> =>
  someAsync(
    instances.filter(({ host }) => host === on),
    async ({ catalog }) =>
      catalog !== null &&
      (await resourcesIn(blobs, catalog)).some(({ kind }) =>
        ['aptRepository', 'dnfRepository', 'dnfModule'].includes(kind),
      ),
  );
