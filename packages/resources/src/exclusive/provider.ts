import { canonical } from '@rolecall/protocol/canonical';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { matchesGlob } from '@rolecall/protocol/glob';
import { ResourceError } from '../contract/error.ts';
import type { Entry, Host } from '../contract/host.ts';
import type { Provider } from '../contract/provider.ts';
import { parseMountinfo } from '../host/mountinfo.ts';
import { capturePaths, MAX_KEPT_BYTES, restorePaths } from '../host/path-prior.ts';
import { readEach } from '../host/read-each.ts';
import { textOf } from '../host/regular-file.ts';
import type { ExclusiveParams } from './resource.ts';

/** The declared parameters, and two that the agent adds. */
type Params = ExclusiveParams & {
  /** Patterns for the files that the host's roles declare or accept. */
  readonly managed?: readonly string[];
  /** The files that the operator saw in the plan. */
  readonly removable?: readonly string[];
};

interface State {
  /** The quoted paths of the files to remove, one per line. */
  readonly unmanaged: string;
}

const MAX_ENTRIES = 5_000;
const MAX_REMOVALS = 100;
/** A plan would truncate a longer list. */
const MAX_LIST_LENGTH = 15_000;

const refusal = ({ path }: Params, reason: string): ResourceError =>
  new ResourceError('in_the_way', `cannot take exclusive ownership of ${path}: ${reason}.`, {
    hint: 'Choose another directory, move the files by hand, or list them in `except`.',
  });

async function undeclaredFiles(host: Host, params: Params): Promise<ReadonlyMap<string, Entry>> {
  const found = new Map<string, Entry>();
  const root = await host.stat(params.path);
  if (root === undefined) return found;
  if (root.type !== 'directory') throw refusal(params, 'it is not a directory');
  const directories = [params.path];
  let count = 0;
  for (const directory of directories) {
    for (const name of (await host.list(directory)).toSorted()) {
      const path = `${directory}/${name}`;
      if (++count > MAX_ENTRIES) throw refusal(params, `it has more than ${MAX_ENTRIES} entries`);
      if (params.except.some((pattern) => matchesGlob(`${params.path}/${pattern}`, path))) continue;
      if (name.includes('\uFFFD')) throw refusal(params, `the name of ${path} is not valid UTF-8`);
      const entry = await host.stat(path);
      if (entry?.type === 'directory') directories.push(path);
      else if (entry && !params.managed?.some((pattern) => matchesGlob(pattern, path))) found.set(path, entry);
    }
  }
  return found;
}

/** Packages may list a file in /usr under its path from before the /usr merge, or the other way round. */
const withoutUsr = (path: string): string => path.replace(/^\/usr(?=\/(s?bin|lib\w*)(\/|$))/, '');

async function packagedFiles(host: Host, params: Params, paths: readonly string[]): Promise<ReadonlySet<string>> {
  const usesRpm = !(await host.stat('/var/lib/dpkg/status')) && (await host.stat('/usr/bin/rpm'));
  const pattern = `*${withoutUsr(params.path).replace(/[[\\]/g, '?')}/*`;
  const { exitCode, stdout, stderr } = await host.query(
    usesRpm ? ['rpm', '-qfl', ...paths] : ['dpkg-query', '-S', pattern],
  );
  // Both programs exit with a non-zero code if a file belongs to no package.
  if (exitCode === null || (usesRpm ? /^error: /m.test(stderr) : exitCode > 1))
    throw refusal(params, `the package database cannot be read: ${stderr.trim()}`);
  // dpkg does not list the configuration files that packages install through ucf.
  const viaUcf = (await textOf(host, '/var/lib/ucf/hashfile'))?.match(/\/.*/g) ?? [];
  return new Set([...viaUcf, ...stdout.split('\n').map((line) => withoutUsr(line.replace(/^[^/]*: /, '')))]);
}

const listOf = (paths: readonly string[]): string => paths.map((path) => `${JSON.stringify(path)}\n`).join('');

/** Restoring only the mode of a file with an ACL would give its group the rights of the ACL's mask. */
async function refuseAcls(host: Host, params: Params, paths: readonly string[]): Promise<void> {
  const { exitCode, stdout, stderr } = await host.query(['ls', '-ldbU', '--', ...paths]);
  if (exitCode !== 0) throw refusal(params, `its permissions cannot be read: ${stderr.trim()}`);
  const path = paths[stdout.split('\n').findIndex((line) => line[10] === '+')];
  if (path !== undefined) throw refusal(params, `${path} has an ACL, which a rollback could not restore`);
}

async function refuseMounts(host: Host, params: Params, paths: readonly string[]): Promise<void> {
  const mount = parseMountinfo((await textOf(host, '/proc/1/mountinfo')) ?? '').find(
    (place) =>
      place.path.startsWith(`${params.path}/`) && paths.some((path) => `${path}/`.startsWith(`${place.path}/`)),
  );
  if (mount !== undefined) throw refusal(params, `${mount.path} is a mount point`);
}

/** Returns the files to remove. Throws unless a plan can list all of them and a rollback can restore them. */
async function removals(host: Host, params: Params): Promise<readonly string[]> {
  const files = await undeclaredFiles(host, params);
  if (files.size === 0) return [];
  const packaged = await packagedFiles(host, params, [...files.keys()]);
  const extra = [...files].filter(([path]) => !packaged.has(withoutUsr(path)));
  const special = extra.find(([, { type }]) => type === 'other');
  if (special) throw refusal(params, `${special[0]} is a device, socket or pipe`);
  const paths = extra.map(([path]) => path);
  const bytes = extra.reduce((sum, [, { size }]) => sum + size, 0);
  if (paths.length > MAX_REMOVALS || bytes > MAX_KEPT_BYTES || listOf(paths).length > MAX_LIST_LENGTH)
    throw refusal(params, `${paths.length} files with ${bytes} bytes are too much to quarantine`);
  if (paths.length === 0) return [];
  await refuseMounts(host, params, paths);
  await refuseAcls(host, params, paths);
  return paths;
}

const pathsIn = ({ unmanaged }: State): string[] =>
  unmanaged
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line));

function refuseUnplanned({ removable }: Params, paths: readonly string[]): void {
  const path = paths.find((candidate) => removable?.includes(candidate) === false);
  if (path === undefined) return;
  throw new ResourceError(
    'in_the_way',
    `the unmanaged file ${path} was not removed, because no reviewed plan listed it.`,
    {
      hint: 'Apply again to review its removal. If this apply created it, declare it with absent() or list it in `except`.',
    },
  );
}

export const exclusiveProvider: Provider<Params, State> = {
  textProperties: ['unmanaged'],
  want: () => ({ unmanaged: '' }),
  read: (host, desired) =>
    readEach(desired, async (params) => ({
      is: 'present',
      state: { unmanaged: listOf(await removals(host, params)) },
    })),
  // A plan hides text differences without --diff.
  warnings: (_, state) =>
    state === undefined ? [] : pathsIn(state).map((path) => diagnostic('undeclared_file_removed', `removes ${path}`)),
  footprint: () => ({}),
  async write(host, changes) {
    // A file that has appeared since the read is not in the snapshot, so it must stay.
    for (const { params, found } of changes) {
      const paths = found.is === 'present' ? pathsIn(found.state) : [];
      refuseUnplanned(params, paths);
      for (const path of paths) await host.removeEntry(path);
    }
  },
  async capture(host, params, found, restoring) {
    if (restoring !== undefined) return { paths: await capturePaths(host, Object.keys(restoring.paths ?? {})) };
    const paths = found?.is === 'present' ? pathsIn(found.state) : await removals(host, params);
    return { paths: await capturePaths(host, [params.path, ...paths]) };
  },
  async checkRestore(host, params, { paths = {} }) {
    const current = await capturePaths(
      host,
      Object.keys(paths).filter((path) => path !== params.path && paths[path]),
    );
    const taken = Object.keys(current).find(
      (path) => current[path] && canonical(current[path]) !== canonical(paths[path]),
    );
    return (
      taken &&
      `${taken} has been created again since its removal, and would be overwritten. Move it away, and roll back again`
    );
  },
  restore: (host, _, { paths = {} }) => restorePaths(host, paths),
  gone: () => true,
  async remove() {},
};
