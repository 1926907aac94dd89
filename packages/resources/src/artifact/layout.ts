import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import { commandFailed, succeeded } from '../host/checked.ts';
import { formatOf } from './format.ts';
import { ARTIFACT_RECORD, type ArtifactRecord, layoutOf } from './record.ts';
import type { ArtifactParams } from './resource.ts';

export const nameOf = ({ as, path }: ArtifactParams): string => as ?? path.slice(path.lastIndexOf('/') + 1);

export const desiredLayout = (params: ArtifactParams): string =>
  layoutOf({ ...params, format: formatOf(params) ?? 'tar', as: { name: nameOf(params), mode: params.mode } });

/** Never suggests deleting the directory, which may hold data. */
export const unpackHint = (folder: string): string => `to unpack it again, move ${folder} away`;

/** `stat` reports names, so a numeric ID cannot be compared. */
const differs = (declared: string, actual: string): boolean => !/^\d+$/.test(declared) && declared !== actual;

/**
 * Returns a warning if the unpacked files lack the declared owner or mode, judging by the directory or the single file.
 * They are not changed back, because an operator or another resource may have set them on purpose.
 */
export async function ownershipWarning(
  host: Host,
  params: ArtifactParams,
  folder: string,
): Promise<DiagnosticText | undefined> {
  const isFile = formatOf(params) === 'file';
  const path = isFile ? `${folder}/${nameOf(params)}` : folder;
  const entry = await host.stat(path);
  const advice = unpackHint(folder);
  if (entry === undefined) return diagnostic('artifact_changed', `${path} does not exist`, advice);
  const isOtherMode = isFile && (entry.mode & 0o755) !== (params.mode & 0o755);
  if (!differs(params.owner, entry.owner) && !differs(params.group, entry.group) && !isOtherMode) return undefined;
  return diagnostic(
    'artifact_changed',
    `${path} has the owner ${entry.owner}:${entry.group} and mode 0${entry.mode.toString(8)}, not as declared`,
    advice,
  );
}

/**
 * Throws if unpacking a version again would discard a file that was added or edited after it was unpacked. `missing`
 * lists its deleted entries, which explain why their parent directories have changed.
 */
export async function refuseLosingFiles(host: Host, folder: string, missing: readonly string[] = []): Promise<void> {
  // Directories count too, because moving one here leaves the times of its files unchanged. `-depth` finds files first.
  const isNewer = ['-cnewer', `${folder}/${ARTIFACT_RECORD}`, '!', '-name', ARTIFACT_RECORD];
  const argv = ['find', folder, '-mindepth', '1', '-depth', ...isNewer];
  const completed = await host.query([...argv, '-printf', '%y%P\\0', ...(missing.length === 0 ? ['-quit'] : [])]);
  if (!succeeded(completed)) throw commandFailed(`could not check ${folder} for changed files`, argv, completed);
  const isExplained = (row: string): boolean =>
    row.startsWith('d') && missing.some((entry) => entry.startsWith(`${row.slice(1)}/`));
  const changed = completed.stdout.split('\0').find((row) => row !== '' && !isExplained(row));
  if (changed === undefined) return;
  const reason = missing.length === 0 ? 'with the new options' : `because ${missing[0]} is missing`;
  throw new ResourceError(
    'would_lose_files',
    `${folder} must be unpacked again ${reason}, but ${folder}/${changed.slice(1)} was added or changed since.`,
    { hint: `Move ${folder} away, or declare another \`version\`.` },
  );
}

/** A record from an earlier release has no layout, and counts as matching. */
export const recordedLayout = (params: ArtifactParams, record: ArtifactRecord | undefined): string =>
  record?.layout ?? desiredLayout(params);

/** Describes the current `layout` if unpacking again would replace it. */
export const unsavedLayout = (params: ArtifactParams, layout: string | undefined): string | undefined =>
  layout === undefined || layout === desiredLayout(params) ? undefined : `the previous options (${layout})`;
