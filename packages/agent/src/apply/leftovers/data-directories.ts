import { posix } from 'node:path';
import type { CatalogResource } from '@rolecall/protocol';
import type { FromCatalog } from '../../state/ledger/instance-history.ts';
import { visitManaged } from '../managed/resources.ts';
import type { PartsHistory } from './release-parts.ts';

const TREE = /^(?:directory|git|pythonEnv|artifact)$/;
const FILE = /^(?:file|guardedFile|link|certificate|swap)$/;

export const isTree = ({ kind }: CatalogResource): boolean => TREE.test(kind);

const stringsIn = (value: unknown): string[] => [value].flat().filter((item) => typeof item === 'string');

/** Returns the directories that hold a resource's data. */
export function directoriesOf(resource: CatalogResource): readonly string[] {
  const { kind, key, params } = resource;
  if (isTree(resource)) return [key];
  if (FILE.test(kind)) return [key, ...stringsIn(params.keyPath)].map(posix.dirname);
  if (kind === 'user') return stringsIn(params.home ?? `/home/${key}`);
  if (kind === 'compose') return stringsIn(params.directory);
  return kind === 'container' ? stringsIn(params.volumes).map((volume) => volume.replace(/:.*/, '')) : [];
}

/** Returns the directories that hold the data of the host's other instances, each with one of those instances. */
export async function directoriesOfOthers(
  { past, ledger }: PartsHistory,
  select: FromCatalog,
): Promise<ReadonlyMap<string, string>> {
  const owners = new Map<string, string>();
  for (const [instance, entry] of Object.entries(ledger.instances)) {
    if (past.isOwn(instance)) continue;
    await visitManaged([entry], { select }, (resource) => {
      for (const directory of directoriesOf(resource)) owners.set(directory, instance);
    });
  }
  return owners;
}
