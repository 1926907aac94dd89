import type { Sha256 } from '@rolecall/protocol';
import { filterAsync } from '../async-arrays.ts';
import type { Handlers } from '../contract/handler.ts';
import { diskStateOf } from '../store/disk/disk-state.ts';
import { listHosts } from '../store/hosts/hosts.ts';
import type { Parts } from './parts.ts';

/** API methods for the controller's status, blobs and audit log. */
export const controllerHandlers = ({
  database,
  hub,
  blobs,
  audit,
  data,
  url,
  hostCa,
  version,
}: Parts): Handlers<'status' | 'blobs.missing' | 'audit.list' | 'audit.verify'> => ({
  status: (_, { reach }) => {
    const common = { version, data, url, fingerprint: `sha256//${hostCa.pin}`, disk: diskStateOf(data, database) };
    if (reach === undefined) return { ...common, hosts: listHosts(database).length, linked: hub.linkedCount };
    const visible = listHosts(database).filter(({ name }) => reach.has(name));
    return { ...common, hosts: visible.length, linked: visible.filter(({ name }) => hub.isLinked(name)).length };
  },
  'blobs.missing': async ({ hashes }) => filterAsync(hashes, async (hash) => !(await blobs.has(hash))),
  'audit.verify': async ({ known }) => {
    const { head, ...found } = await audit.verify(known);
    return { ...found, head: head as Sha256 };
  },
  'audit.list': async ({ limit, ...filter }) =>
    (await audit.find(limit, filter)).map((row) => ({ ...row, hash: row.hash as Sha256 })),
});
