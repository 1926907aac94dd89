import { gunzipSync } from 'node:zlib';
import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import { matchesGlob } from '@rolecall/protocol/glob';
import type { Host } from '../contract/host.ts';
import { succeeded } from '../host/checked.ts';
import { reasonOf } from '../host/read-each.ts';
import { reasonToKeep } from './added-files.ts';
import { unpackHint } from './layout.ts';
import { ARTIFACT_RECORD, type ArtifactRecord, MAX_RECORDED, nameList } from './record.ts';
import type { ArtifactParams } from './resource.ts';

/** In a plan, the agent adds patterns for the paths that the role's other resources declare. */
type Params = Pick<ArtifactParams, 'path' | 'version'> & { readonly managed?: readonly string[] };

const MAX_UNPACKING_MS = 3_600_000;
const MAX_LIST_BYTES = 32 * 1024 * 1024;
const MAX_NAMED = 3;

/**
 * Prints the names that are missing, that another user can write to, or whose time is not that of the unpacking.
 * `cp -p` leaves an older time.
 */
const FIND_CHANGED = String.raw`record=$1 start=$2; shift 2; missing=false
for name; do [ -e "$name" ] || [ -L "$name" ] || { printf '%s\0' "$name"; missing=true; }; done
find "$@" -maxdepth 0 \( -newer "$record" -o ! -newermt "$start" -o ! -type l \( -perm /022 -o ! -uid "$(stat -c %u .)" \) \) -print0 || $missing`;

/** Compares times, because hashing whole releases would make every plan and drift check slow. */
async function changedEntries(
  host: Host,
  directory: string,
  { entries, rest, at }: ArtifactRecord,
): Promise<readonly string[]> {
  const others = rest === undefined ? '' : gunzipSync(Buffer.from(rest, 'base64'), { maxOutputLength: MAX_LIST_BYTES });
  const start = new Date(Date.parse(at) - MAX_UNPACKING_MS).toISOString();
  const argv = ['xargs', '-0r', 'sh', '-c', FIND_CHANGED, 'sh', ARTIFACT_RECORD, start];
  const completed = await host.query(argv, { directory, input: `${nameList(entries)}${others}` });
  if (!succeeded(completed)) throw new Error(completed.stderr.trim() || 'it took too long');
  return completed.stdout
    .split('\0')
    .filter((name) => name !== '' && !name.includes('/__pycache__/'))
    .map((name) => name.slice(2));
}

/** Returns a warning if unpacked files were changed or deleted. They are not restored, because that may be intended. */
export async function changedFilesWarning(
  host: Host,
  { path, version, managed = [] }: Params,
  record: ArtifactRecord,
): Promise<DiagnosticText | undefined> {
  const folder = `${path}/${version}`;
  const isManaged = (name: string): boolean =>
    managed.some((pattern) => [folder, `${path}/current`].some((root) => matchesGlob(pattern, `${root}/${name}`)));
  try {
    const changed = (await changedEntries(host, folder, record)).filter((name) => !isManaged(name));
    const more = changed.length > MAX_NAMED ? ' and others' : '';
    if (changed.length > 0)
      return diagnostic(
        'artifact_changed',
        `files were changed or deleted after unpacking: ${changed.slice(0, MAX_NAMED).join(', ')}${more}`,
        unpackHint(folder),
      );
    if (record.rest !== undefined || record.entries.length < MAX_RECORDED) return undefined;
    const reason = await reasonToKeep(host, path, { name: version, record });
    return reason === undefined
      ? undefined
      : diagnostic('artifact_changed', `it may differ from its archive, because ${reason}`, unpackHint(folder));
  } catch (error) {
    return diagnostic('check_skipped', `could not check ${folder} for changed files: ${reasonOf(error)}`);
  }
}
