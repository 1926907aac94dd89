import type { Host } from '../contract/host.ts';
import { insteadOf, MAX_FILE_BYTES } from '../host/regular-file.ts';
import { formatOf } from './format.ts';
import { nameOf } from './layout.ts';
import type { ArtifactParams } from './resource.ts';
import { checksumOf, missingIn, type Version } from './versions.ts';

type Looked =
  { readonly is: 'known'; readonly content: string | undefined } | { readonly is: 'unknown'; readonly reason: string };

export const folderOf = ({ path, version }: ArtifactParams): string => `${path}/${version}`;

/** Inspects the version's directory. Unrecognized content is never replaced. */
export async function inspectVersion(
  host: Host,
  params: ArtifactParams,
  versions: readonly Version[],
): Promise<Looked> {
  const folder = folderOf(params);
  const entry = await host.stat(folder);
  if (entry === undefined) return { is: 'known', content: undefined };
  if (entry.type !== 'directory') return { is: 'unknown', reason: insteadOf('a directory', folder, entry) };
  const record = versions.find(({ name }) => name === params.version)?.record;
  const unrecorded = (): Promise<string | undefined> => checksumOf(host, `${folder}/${nameOf(params)}`, MAX_FILE_BYTES);
  const sha256 = record?.sha256 ?? (formatOf(params) === 'file' ? await unrecorded() : undefined);
  if (sha256 === undefined || ![params.sha256, ...params.previous].includes(sha256))
    return unknownContent(folder, sha256);
  if (record === undefined) return { is: 'known', content: `${sha256}, installed manually` };
  const missing = (await missingIn(host, folder, record)).length;
  return { is: 'known', content: missing === 0 ? sha256 : `${sha256}, ${missing} entries are missing` };
}

function unknownContent(folder: string, sha256: string | undefined): Looked {
  const what = sha256 === undefined ? 'was not installed by Rolecall' : `has the unexpected checksum ${sha256}`;
  const todo = sha256 === undefined ? 'Move it away' : 'Move it away, or list that checksum in `previous`';
  return { is: 'unknown', reason: `${folder} ${what}, so it was not changed. ${todo}.` };
}
