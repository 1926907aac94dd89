import { diagnostic } from '@rolecall/protocol/diagnostic';
import type { Host } from '@rolecall/resources';
import type { BoundResource } from '../engine/bound.ts';
import { formatKeepReason } from '../leftovers/removal-action.ts';
import type { SnapshotRecord } from './record.ts';

type Directory = SnapshotRecord['resource'];

const MAX_LISTED = 3;

/** Returns true for a user or group that the run created. */
export const isNewAccount = ({ resource: { kind }, there }: SnapshotRecord): boolean =>
  !there && (kind === 'user' || kind === 'group');

const isNewDirectory = ({ resource, prior }: SnapshotRecord): boolean =>
  resource.kind === 'directory' && prior?.paths?.[resource.key] === null;

/**
 * Makes a rollback keep the new directories that hold data, and the new accounts that may own it. That is decided just
 * before the write, when the rollback has already removed its own files. A plan can therefore only mention it.
 */
export function dataKeeper(
  records: readonly SnapshotRecord[],
): (record: SnapshotRecord, bound: BoundResource) => BoundResource {
  const directories = records.filter(isNewDirectory).map(({ resource }) => resource);
  const created = new Set(records.flatMap(({ resource, there }) => (there ? [] : resource.key)));
  return (record, bound) => {
    const { instead, provider, resource } = bound;
    if (instead?.do !== 'restore') return bound;
    if (isNewAccount(record))
      return { ...bound, instead: { ...instead, whyKeep: (host) => whyOwner(host, directories) } };
    if (!isNewDirectory(record)) return bound;
    const whyKeep = (host: Host) => whyDirectory(host, record.resource);
    const affects = async (host: Host) => {
      const others = (await entriesOf(host, resource.key)).filter((name) => !created.has(`${resource.key}/${name}`));
      return others.length === 0
        ? []
        : [diagnostic('directory_may_stay', `it will be kept if it still contains ${listOf(others)}`)];
    };
    return { ...bound, provider: { ...provider, affects }, instead: { ...instead, whyKeep } };
  };
}

const entriesOf = async (host: Host, path: string): Promise<readonly string[]> =>
  (await host.stat(path))?.type === 'directory' ? host.list(path) : [];

async function whyDirectory(host: Host, { key, remove }: Directory): Promise<string | undefined> {
  if ((await host.stat(key))?.type === 'link') return formatKeepReason('it was replaced with a symbolic link');
  if ((await entriesOf(host, key)).length === 0) return undefined;
  return remove === 'always'
    ? "it is not empty; an apply that does not declare it will delete it, because it has `remove: 'always'`"
    : formatKeepReason('it is not empty');
}

/** The next account to be created would get the same ID, and with it the files. */
async function whyOwner(host: Host, directories: readonly Directory[]): Promise<string | undefined> {
  for (const directory of directories) {
    if ((await whyDirectory(host, directory)) !== undefined)
      return formatKeepReason(`it may own files in ${directory.key}`);
  }
  return undefined;
}

function listOf(names: readonly string[]): string {
  const listed = names.toSorted().slice(0, MAX_LISTED).join(', ');
  return names.length > MAX_LISTED ? `${listed} or ${names.length - MAX_LISTED} more` : listed;
}
