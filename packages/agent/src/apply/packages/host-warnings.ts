import type { Warning } from '@rolecall/protocol';
import { diagnostic, warningAbout } from '@rolecall/protocol/diagnostic';
import type { PackagePreview } from '@rolecall/resources/package-preview';
import { messageOf } from '../../error.ts';
import type { BoundResource } from '../engine/bound.ts';

const namesOf = (packages: readonly BoundResource[]): string[] => packages.map(({ resource }) => resource.key);

async function rollbackWarnings(packages: readonly BoundResource[], preview: PackagePreview): Promise<Warning[]> {
  const restored = packages.filter(({ instead }) => instead?.do === 'restore');
  const warnings: Warning[] = [];
  for (const bound of restored) {
    const text = await preview.unreverted(bound.resource.key, namesOf(restored));
    if (text !== undefined) warnings.push(warningAbout(bound.resource, text));
  }
  return warnings;
}

async function unfinishedWarnings(changing: readonly BoundResource[], preview: PackagePreview): Promise<Warning[]> {
  const [first] = changing;
  if (first === undefined) return [];
  return (await preview.unfinished(namesOf(changing))).map((text) => warningAbout(first.resource, text));
}

/**
 * Returns warnings about the state in which a catalog leaves the host's packages. Call it after all previews. `changed`
 * has the indexes of the resources that differ.
 */
export async function hostWarnings(
  resources: readonly BoundResource[],
  changed: ReadonlySet<number>,
  preview: PackagePreview,
): Promise<readonly Warning[]> {
  const packages = resources.filter(({ resource }) => resource.kind === 'package');
  const [first] = packages;
  if (first === undefined) return [];
  const changing = packages.filter(({ index }) => changed.has(index));
  const checks = await Promise.allSettled([unfinishedWarnings(changing, preview), rollbackWarnings(packages, preview)]);
  return checks.flatMap((check) =>
    check.status === 'fulfilled'
      ? check.value
      : [
          warningAbout(
            first.resource,
            diagnostic('check_skipped', `cannot check the host's other packages: ${messageOf(check.reason)}`),
          ),
        ],
  );
}
