import type { Command, Host } from '../contract/host.ts';
import { CREATE_ENVIRONMENT } from '../generated/programs.ts';
import { makeOwnedDirectory } from '../host/owned-directory.ts';
import { removeTree } from '../host/remove-tree.ts';
import type { PythonEnvParams } from './resource.ts';

/** Not in the home directory, where a confined server could plant code for its next release. */
const CACHES = '/var/cache/rolecall-python';

/** Each user has a separate cache, because it holds code that the user runs. */
const cacheOf = ({ user = 'root' }: PythonEnvParams): string => `${CACHES}/${user}`;

/** Returns the arguments for `pip install`. */
export const requestedBy = ({ requirements, packages }: PythonEnvParams): readonly string[] => [
  ...(requirements === undefined ? [] : ['--requirement', requirements]),
  ...packages,
];

/** Returns the command that creates the environment in an empty directory, and installs its packages. */
export const createCommand = (params: PythonEnvParams, cache = cacheOf(params)): Pick<Command, 'argv' | 'input'> => ({
  argv: [params.python, '-I', '-', params.path, cache, ...requestedBy(params)],
  input: CREATE_ENVIRONMENT,
});

export async function prepareCache(host: Host, params: PythonEnvParams): Promise<void> {
  try {
    await makeOwnedDirectory(host, CACHES);
    await makeOwnedDirectory(host, cacheOf(params), params.user);
  } catch {
    // Without a cache, pip installs the packages as usual.
  }
}

export async function removeCache(host: Host, params: PythonEnvParams): Promise<void> {
  if ((await host.stat(cacheOf(params))) !== undefined) await removeTree(host, cacheOf(params));
}
