import { ResourceError } from '../contract/error.ts';
import type { Entry, Host, Looked } from '../contract/host.ts';
import type { Observed, Provider } from '../contract/provider.ts';
import { durabilityWarnings } from '../host/durability.ts';
import { lookAll } from '../host/look-all.ts';
import { filePriors } from '../host/path-prior.ts';
import { isNonEmptyDirectory, removeTree } from '../host/remove-tree.ts';
import type { AbsentParams } from './resource.ts';

export interface AbsentState {
  /** The type of the entry at the path. */
  readonly there: Entry['type'] | 'nothing';
}

function read(found: Looked): Observed<AbsentState> {
  if (found.is === 'unknown') return found;
  return { is: 'present', state: { there: found.is === 'there' ? found.entry.type : 'nothing' } };
}

async function readAll(host: Host, resources: readonly AbsentParams[]): Promise<readonly Observed<AbsentState>[]> {
  const paths = resources.map(({ path }) => path);
  const found = await lookAll(host, paths, { digests: false });
  return resources.map((_, i) => read(found[i] ?? { is: 'absent' }));
}

const notEmpty = (path: string): ResourceError =>
  new ResourceError('not_empty', `${path} cannot be removed: the directory is not empty.`, {
    hint: 'To delete its contents too, set `recursive: true`.',
  });

export const absentProvider: Provider<AbsentParams, AbsentState> = {
  simulates: true,
  want: () => ({ there: 'nothing' }),
  read: readAll,
  affects: durabilityWarnings,
  footprint: () => ({}),
  async foresee(host, { params: { path, recursive } }) {
    if (!recursive && (await isNonEmptyDirectory(host, path))) throw notEmpty(path);
  },
  async write(host, changes) {
    for (const { params } of changes) {
      const { path, recursive } = params;
      if (!(await isNonEmptyDirectory(host, path))) await host.removeEntry(path);
      else if (recursive) await removeTree(host, path);
      else throw notEmpty(path);
    }
  },
  ...filePriors<AbsentParams>(({ path }) => [path]),
  unsaved: async (host, { params: { path } }) =>
    (await isNonEmptyDirectory(host, path)) ? 'the contents of the directory' : undefined,
  /** This resource creates nothing, so there is never anything to clean up. */
  gone: () => true,
  async remove() {},
};
