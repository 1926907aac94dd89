import type { Host } from '../contract/host.ts';
import { succeeded } from '../host/checked.ts';
import { ARTIFACT_RECORD, MAX_RECORDED } from './record.ts';
import type { Version } from './versions.ts';

/** Python writes these next to its sources, and can do so again. */
const CACHE = '__pycache__';

/** Returns the first file below `directory` that is not in `known`. Links hold no data, and are not followed. */
async function findUnlisted(host: Host, directory: string, known: ReadonlySet<string>): Promise<string | undefined> {
  for (const name of await host.list(directory)) {
    const path = `${directory}/${name}`;
    const type = (await host.stat(path))?.type;
    if (type === 'file' && !known.has(path)) return path;
    const found = type === 'directory' && name !== CACHE ? await findUnlisted(host, path, known) : undefined;
    if (found !== undefined) return found;
  }
  return undefined;
}

/** Returns why deleting a version could lose data, or undefined if it holds only the unpacked files. */
export async function reasonToKeep(host: Host, path: string, { name, record }: Version): Promise<string | undefined> {
  const folder = `${path}/${name}`;
  const isListed = record.entries.length < MAX_RECORDED;
  const known = new Set([...record.entries, ARTIFACT_RECORD].map((entry) => `${folder}/${entry}`));
  const added = isListed ? await findUnlisted(host, folder, known) : undefined;
  if (added !== undefined) return `${added} was added after unpacking`;
  if (record.entries.length === 0) return undefined;
  // Without a full list, only a directory's time reveals that an old file was moved into it.
  const isNewer = [...(isListed ? ['-type', 'f'] : []), '-newer', `${folder}/${ARTIFACT_RECORD}`];
  const ignored = ['!', '-name', ARTIFACT_RECORD, '!', '-path', `*/${CACHE}*`];
  const found = await host.query(['find', folder, '-depth', ...isNewer, ...ignored, '-print', '-quit']);
  if (!succeeded(found)) return `${folder} could not be checked for added files (${found.stderr.trim()})`;
  return found.stdout === '' ? undefined : `${found.stdout.trimEnd()} was added or changed after unpacking`;
}
