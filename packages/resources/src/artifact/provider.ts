import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import { ResourceError } from '../contract/error.ts';
import type { Host, Unpacking } from '../contract/host.ts';
import type { Prior } from '../contract/prior.ts';
import type { Observed, Provider, Write } from '../contract/provider.ts';
import { runChecked } from '../host/checked.ts';
import { requireRootOwnedPath } from '../host/own-path.ts';
import { readEach } from '../host/read-each.ts';
import { insteadOf, needFolder } from '../host/regular-file.ts';
import { refuseMountsIn } from '../host/remove-tree.ts';
import { reasonToKeep } from './added-files.ts';
import { changedFilesWarning } from './changed-files.ts';
import { formatOf } from './format.ts';
import { folderOf, inspectVersion } from './inspect.ts';
import {
  desiredLayout,
  nameOf,
  ownershipWarning,
  recordedLayout,
  refuseLosingFiles,
  unpackHint,
  unsavedLayout,
} from './layout.ts';
import { ARTIFACT_PREFIX, ARTIFACT_RECORD } from './record.ts';
import type { ArtifactParams } from './resource.ts';
import { missingIn, type Version, versionsIn } from './versions.ts';

export interface ArtifactState {
  /** The checksum of the desired version's directory, with a note if entries are missing. */
  readonly content?: string;
  /** The options that it was unpacked with. */
  readonly layout: string;
  /** Set if the record has no layout. */
  readonly isLayoutAssumed?: boolean;
  /** The version that the link points to. */
  readonly current?: string;
  /** Old versions beyond the `keep` limit. */
  readonly surplus: readonly string[];
  /** Never compared. */
  readonly warnings?: readonly DiagnosticText[];
}

const DIRECTORY = { owner: 'root', group: 'root', mode: 0o755 };
/** Removing a large tree can take minutes on a slow disk. */
const REMOVE_TIMEOUT_MS = 600_000;

const linkOf = ({ path }: ArtifactParams): string => `${path}/current`;

function want(params: ArtifactParams): Partial<ArtifactState> {
  const { sha256, version, link } = params;
  return { content: sha256, layout: desiredLayout(params), ...(link ? { current: version } : {}), surplus: [] };
}

async function read(host: Host, params: ArtifactParams): Promise<Observed<ArtifactState>> {
  const entry = await host.stat(params.path);
  if (entry === undefined) return { is: 'absent' };
  if (entry.type !== 'directory') return { is: 'unknown', reason: insteadOf('a directory', params.path, entry) };
  const versions = await versionsIn(host, params.path);
  const inspected = await inspectVersion(host, params, versions);
  if (inspected.is === 'unknown') return inspected;
  const link = await host.stat(linkOf(params));
  if (params.link && link !== undefined && link.type !== 'link') {
    return { is: 'unknown', reason: insteadOf('a link', linkOf(params), link) };
  }
  const { surplus, held } = await surplusOf(host, params, versions, link?.target);
  if (inspected.content === undefined && versions.length === 0) return { is: 'absent' };
  const record = versions.find(({ name }) => name === params.version)?.record;
  const layout = recordedLayout(params, record);
  const isSettled = inspected.content === params.sha256 && layout === desiredLayout(params);
  const warning = isSettled ? await ownershipWarning(host, params, folderOf(params)) : undefined;
  const changed = isSettled && host.isPlan && record ? await changedFilesWarning(host, params, record) : undefined;
  const warnings = [warning ?? [], changed ?? [], held].flat();
  return {
    is: 'present',
    state: {
      surplus,
      ...(warnings.length === 0 ? {} : { warnings }),
      layout,
      ...(isSettled && record?.layout === undefined ? { isLayoutAssumed: true } : {}),
      ...(inspected.content === undefined ? {} : { content: inspected.content }),
      ...(link?.target === undefined ? {} : { current: link.target }),
    },
  };
}

/** Returns the versions beyond `keep`. If the link is unmanaged, the version that it points to always stays. */
async function surplusOf(
  host: Host,
  { path, version, keep, link }: ArtifactParams,
  versions: readonly Version[],
  current: string | undefined,
): Promise<{ readonly surplus: readonly string[]; readonly held: readonly DiagnosticText[] }> {
  const surplus: string[] = [];
  const held: DiagnosticText[] = [];
  for (const old of versions.filter(({ name }) => name !== version).slice(keep - 1)) {
    if (!link && old.name === current) continue;
    const reason = await reasonToKeep(host, path, old);
    if (reason === undefined) surplus.push(old.name);
    else
      held.push(
        diagnostic(
          'artifact_version_kept',
          `version ${old.name} is not pruned, because ${reason}`,
          `save what you need, and delete ${path}/${old.name}`,
        ),
      );
  }
  return { surplus, held };
}

/** Throws if the desired version is installed, and unpacking it again would discard files that it did not bring. */
async function checkUnpacking(host: Host, change: Write<ArtifactParams, ArtifactState>): Promise<void> {
  const { params } = change;
  if (change.found.is !== 'present') return;
  const folder = folderOf(params);
  const record = (await versionsIn(host, params.path)).find(({ name }) => name === params.version)?.record;
  if (record === undefined) return;
  if (record.sha256 !== params.sha256) {
    const reason = await reasonToKeep(host, params.path, { name: params.version, record });
    if (reason === undefined) return;
    throw new ResourceError('would_lose_files', `${folder} must be replaced, but ${reason}.`, {
      hint: `Move ${folder} away, or declare another \`version\`.`,
    });
  }
  const missing = await missingIn(host, folder, record);
  if (missing.length > 0 || hasOtherLayout(change)) await refuseLosingFiles(host, folder, missing);
}

/** Whether the right version is complete, but was unpacked with other options. */
const hasOtherLayout = ({ params, found }: Write<ArtifactParams, ArtifactState>): boolean =>
  found.is === 'present' && found.state.content === params.sha256 && found.state.layout !== desiredLayout(params);

async function makeRoot(host: Host, { path }: ArtifactParams): Promise<void> {
  if ((await host.stat(path)) !== undefined) return;
  await needFolder(host, path);
  await host.makeDirectory(path, DIRECTORY);
}

async function write(host: Host, change: Write<ArtifactParams, ArtifactState>): Promise<void> {
  const { params, found } = change;
  const state = found.is === 'present' ? found.state : undefined;
  await makeRoot(host, params);
  await checkUnpacking(host, change);
  if (state?.content !== params.sha256 || hasOtherLayout(change)) await host.unpack(unpackingOf(params));
  if (params.link && state?.current !== params.version) await host.makeLink(linkOf(params), params.version);
  const { surplus } = await surplusOf(host, params, await versionsIn(host, params.path), state?.current);
  for (const name of surplus) await removeVersion(host, params.path, name);
}

async function download(host: Host, params: ArtifactParams): Promise<void> {
  const found = await read(host, params);
  const isUnpacked =
    found.is === 'present' && found.state.content === params.sha256 && !hasOtherLayout({ params, found });
  if (found.is !== 'unknown' && !isUnpacked) await host.unpack({ ...unpackingOf(params), downloadOnly: true });
}

function unpackingOf(params: ArtifactParams): Unpacking {
  const format = formatOf(params);
  if (format === undefined) throw new ResourceError('no_format', `the format of ${params.path} is unknown.`);
  const { url, headers, sha256, mode, strip, setuid, owner, group, maxBytes, maxEntries, timeoutMs } = params;
  const from = url === undefined ? {} : { from: { url, headers } };
  const as = { name: nameOf(params), mode };
  const limits = { maxBytes, maxEntries, timeoutMs };
  return { folder: folderOf(params), sha256, ...from, format, as, strip, setuid, owner, group, ...limits };
}

/** Deletes the record last, so that an interrupted removal is still recognized as a version and retried. */
async function removeVersion(host: Host, path: string, name: string): Promise<void> {
  const folder = `${path}/${name}`;
  await requireRootOwnedPath(host, folder);
  await refuseMountsIn(host, folder);
  const content = (await host.list(folder)).filter((entry) => entry !== ARTIFACT_RECORD);
  const argv = ['find', folder, '-mindepth', '1', '-maxdepth', '1', '!', '-name', ARTIFACT_RECORD];
  if (content.length > 0)
    await runRemoval(host, folder, [...argv, '-exec', 'rm', '-rf', '--one-file-system', '--', '{}', '+']);
  await runRemoval(host, folder, ['rm', '-rf', '--one-file-system', '--', folder]);
}

const runRemoval = (host: Host, what: string, argv: readonly string[]): Promise<unknown> =>
  runChecked(host, `${what} could not be removed`, { argv, timeoutMs: REMOVE_TIMEOUT_MS });

async function reasonToKeepAny(host: Host, { path }: ArtifactParams): Promise<string | undefined> {
  if ((await host.stat(path))?.type !== 'directory') return undefined;
  for (const version of await versionsIn(host, path)) {
    const reason = await reasonToKeep(host, path, version);
    if (reason !== undefined) return reason;
  }
  return undefined;
}

/** Removes all unpacked versions and the `current` link, and then the directory if it is empty. */
async function remove(host: Host, params: ArtifactParams): Promise<void> {
  const { path } = params;
  if ((await host.stat(path))?.type !== 'directory') return;
  const versions = await versionsIn(host, path);
  const link = await host.stat(linkOf(params));
  if (link?.type === 'link' && versions.some(({ name }) => name === link.target))
    await host.removeEntry(linkOf(params));
  for (const { name } of versions) await removeVersion(host, path, name);
  await removeIfUnused(host, params);
}

/** Removes what unfinished downloads have left, and then the directory if it is empty. */
async function removeIfUnused(host: Host, params: ArtifactParams): Promise<void> {
  const { path } = params;
  const partials = (await host.list(path)).flatMap((name) =>
    name.startsWith(ARTIFACT_PREFIX) ? `${path}/${name}` : [],
  );
  if (partials.length > 0) {
    await requireRootOwnedPath(host, linkOf(params));
    await runRemoval(host, path, ['rm', '-rf', '--one-file-system', '--', ...partials]);
  }
  if ((await host.list(path)).length === 0) await host.removeEntry(path);
}

/** Versions are too large to back up, so only record which one was current and whether this one existed. */
async function capture(host: Host, params: ArtifactParams, _found?: unknown, target?: Prior): Promise<Prior> {
  const link = await host.stat(linkOf(params));
  const current = link?.type === 'link' ? (link.target ?? null) : null;
  const versions = await versionsIn(host, params.path);
  const checksum = (versionName: string | null): string | null =>
    versions.find(({ name }) => name === versionName)?.record.sha256 ?? null;
  const folder = (await host.stat(params.path)) !== undefined;
  const state = { folder, current, currentSha256: checksum(current), versionSha256: checksum(params.version) };
  // A rollback is complete even if it has to leave the new version's files behind.
  const isLeft = target?.state?.versionSha256 === null && (await mayHoldData(host, params, versions));
  return { state: isLeft ? { ...state, folder: target?.state?.folder ?? folder, versionSha256: null } : state };
}

async function mayHoldData(host: Host, params: ArtifactParams, versions: readonly Version[]): Promise<boolean> {
  const version = versions.find(({ name }) => name === params.version);
  return version !== undefined && (await reasonToKeep(host, params.path, version)) !== undefined;
}

async function restore(host: Host, params: ArtifactParams, { state = {} }: Prior): Promise<void> {
  const versions = await versionsIn(host, params.path);
  const available = versions.map(({ name, record }) => `${name} ${record.sha256}`);
  const { current, currentSha256, versionSha256 } = state;
  const needed = [
    ...(typeof currentSha256 === 'string' ? [`${current} ${currentSha256}`] : []),
    ...(typeof versionSha256 === 'string' ? [`${params.version} ${versionSha256}`] : []),
  ];
  // Only the declared version has a known source.
  const wasRemoved = versionSha256 === params.sha256 && (await host.stat(folderOf(params))) === undefined;
  if (wasRemoved) available.push(`${params.version} ${params.sha256}`);
  const lost = needed.find((version) => !available.includes(version));
  if (lost !== undefined) {
    throw new ResourceError(
      'no_prior',
      `${params.path}/${lost.split(' ')[0]} cannot be restored: it was replaced or removed.`,
      {
        hint: 'Apply a site that declares that version, with its checksum.',
      },
    );
  }
  if (wasRemoved) {
    await makeRoot(host, params);
    await host.unpack(unpackingOf(params));
  }
  const link = await host.stat(linkOf(params));
  if (typeof current === 'string') await host.makeLink(linkOf(params), current);
  else if (link?.type === 'link') await host.removeEntry(linkOf(params));
  const isNew = versionSha256 === null && versions.some(({ name }) => name === params.version);
  if (isNew && !(await mayHoldData(host, params, versions))) {
    await removeVersion(host, params.path, params.version);
  }
  if (state.folder === false && (await host.stat(params.path)) !== undefined) await removeIfUnused(host, params);
}

/**
 * Manages artifacts. A separate process downloads and unpacks them, and the state is read from the records that it
 * leaves.
 */
export const artifactProvider: Provider<ArtifactParams, ArtifactState> = {
  want,
  read: (host, resources) => readEach(resources, (params) => read(host, params)),
  async write(host, changes) {
    for (const change of changes) await write(host, change);
  },
  download,
  foresee: checkUnpacking,
  warnings: (_params, state) => state?.warnings ?? [],
  warningsAboutEdit(before, params, state) {
    if (!state?.isLayoutAssumed || desiredLayout(before) === desiredLayout(params)) return [];
    const message = 'the new options have no effect on a version that Rolecall 0.1 unpacked';
    return [diagnostic('setting_not_in_effect', message, unpackHint(folderOf(params)))];
  },
  neededBy: (host, removed, withData) =>
    Promise.all(removed.map((params, i) => (withData?.[i] ? undefined : reasonToKeepAny(host, params)))),
  footprint: ({ path }) => ({ trees: [path] }),
  remove,
  capture,
  unsaved: async (host, { params, state, going }) =>
    going && (await reasonToKeepAny(host, params)) ? 'added or changed files' : unsavedLayout(params, state?.layout),
  restore,
};
