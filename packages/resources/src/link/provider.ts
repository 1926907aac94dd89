import { posix } from 'node:path';
import { ResourceError } from '../contract/error.ts';
import type { Host, Looked } from '../contract/host.ts';
import type { Observed, Provider } from '../contract/provider.ts';
import { durabilityWarnings } from '../host/durability.ts';
import { lookAll } from '../host/look-all.ts';
import { filePriors } from '../host/path-prior.ts';
import { insteadOf, needFolder } from '../host/regular-file.ts';
import type { LinkParams } from './resource.ts';

export interface LinkState {
  readonly target: string;
}

function read({ path }: LinkParams, found: Looked): Observed<LinkState> {
  if (found.is !== 'there') return found;
  const { entry } = found;
  if (entry.type !== 'link') return { is: 'unknown', reason: insteadOf('a link', path, entry) };
  return { is: 'present', state: { target: entry.target ?? '' } };
}

async function readAll(host: Host, wanted: readonly LinkParams[]): Promise<readonly Observed<LinkState>[]> {
  const paths = wanted.map(({ path }) => path);
  const found = await lookAll(host, paths, { digests: false });
  return wanted.map((params, i) => read(params, found[i] ?? { is: 'absent' }));
}

/** Returns an error message if the link must not point at `target`. */
async function checkTarget(
  host: Host,
  { path, requireTarget }: LinkParams,
  target: string,
): Promise<string | undefined> {
  if (!requireTarget) return undefined;
  const entry = await host.stat(posix.resolve(posix.dirname(path), target));
  return entry === undefined ? `${path} would point at ${target}, which does not exist` : undefined;
}

export const linkProvider: Provider<LinkParams, LinkState> = {
  simulates: true,
  want: ({ target }) => ({ target }),
  read: readAll,
  together: true,
  canOverlap: () => true,
  async write(host, changes) {
    for (const { params } of changes) {
      await needFolder(host, params.path);
      const problem = await checkTarget(host, params, params.target);
      if (problem !== undefined) throw new ResourceError('no_target', problem);
      await host.makeLink(params.path, params.target);
    }
  },
  affects: durabilityWarnings,
  footprint: ({ path }) => ({ trees: [path] }),
  ...filePriors<LinkParams>(({ path }) => [path]),
  async checkRestore(host, params, { paths }) {
    const previous = paths?.[params.path];
    return previous?.type === 'link' ? checkTarget(host, params, previous.target) : undefined;
  },
  async remove(host, { path }) {
    if ((await host.stat(path))?.type === 'link') await host.removeEntry(path);
  },
};
