import type { Warning } from '@rolecall/protocol';
import { someAsync } from '../../async-arrays.ts';
import { resourcesIn } from '../../content/blobs/resources-in.ts';
import type { Services } from '../../contract/services.ts';
import { appliedCatalog } from '../../store/applied/applied.ts';
import type { Prepared, PreparedInstance } from '../prepared.ts';
import { instancesOn } from './siblings.ts';

/** The kinds that may create a directory or install a package, including custom ones. */
const PROVIDERS = /^(artifact|command|directory|git|link|mount|package|pythonEnv|user)$|\./;

/** An agent plans each role alone, so it cannot know that an earlier one may be about to provide what is missing. */
export async function withoutProvided(
  { database, blobs }: Pick<Services, 'database' | 'blobs'>,
  prepared: Prepared,
  { instance, host }: PreparedInstance,
  warnings: readonly Warning[],
): Promise<readonly Warning[]> {
  const others = warnings.filter(({ code }) => code !== 'missing_prerequisite');
  if (others.length === warnings.length) return warnings;
  const onHost = instancesOn(prepared, host).filter(({ job }) => job === null);
  const position = onHost.findIndex((other) => other.instance === instance);
  const mayProvide = async ({ instance: name, catalog }: PreparedInstance): Promise<boolean> =>
    catalog === null ||
    (catalog !== (await appliedCatalog(database, prepared.site.name, name)) &&
      (await resourcesIn(blobs, catalog)).some(({ kind }) => PROVIDERS.test(kind)));
  return (await someAsync(onHost.slice(0, position), mayProvide)) ? others : warnings;
}
