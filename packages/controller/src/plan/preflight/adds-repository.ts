import type { HostName } from '@rolecall/protocol';
import { resourcesIn } from '../../content/blobs/resources-in.ts';
import type { BlobGrants } from '../../contract/hub.ts';
import type { PreparedInstance } from '../index.ts';

/** Whether the apply adds a repository to a host, in which case its current install candidates may change. */
export const addsRepository = (
  blobs: Pick<BlobGrants, 'get'>,
  instances: readonly Pick<PreparedInstance, 'host' | 'catalog'>[],
  on: HostName,
): boolean =>
  instances.some(
    ({ host, catalog }) =>
      host === on &&
      catalog !== null &&
      resourcesIn(blobs, catalog).some(({ kind }) => ['aptRepository', 'dnfRepository', 'dnfModule'].includes(kind)),
  );
