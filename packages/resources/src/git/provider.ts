import { diagnostic } from '@rolecall/protocol/diagnostic';
import { quoteIfNeeded } from '@rolecall/protocol/shell-quote';
import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import type { Observed, Provider } from '../contract/provider.ts';
import { makeOwnedDirectory } from '../host/owned-directory.ts';
import { readEach } from '../host/read-each.ts';
import { isNonEmptyDirectory, removeTree } from '../host/remove-tree.ts';
import { queryGit, resolveRef, runGit } from './repository.ts';
import type { GitParams } from './resource.ts';

export interface GitState {
  readonly repository: string | null;
  /** The declared ref if it is checked out. Otherwise the commit that is. */
  readonly ref: string | null;
  readonly submodules: 'up to date' | 'outdated';
  /** Tracked files that were changed on the host. Never compared. */
  readonly edited: readonly string[];
}

const MAX_LISTED = 5;

const listOf = (paths: readonly string[]): string =>
  paths.slice(0, MAX_LISTED).join(', ') + (paths.length > MAX_LISTED ? ` and ${paths.length - MAX_LISTED} more` : '');

const hasCheckout = async (host: Host, { path }: GitParams): Promise<boolean> =>
  (await host.stat(`${path}/.git`)) !== undefined;

const headOf = async (host: Host, params: GitParams): Promise<string | null> =>
  (await queryGit(host, params, 'rev-parse', '--verify', '--quiet', 'HEAD')) || null;

const originOf = async (host: Host, params: GitParams): Promise<string | null> =>
  (await queryGit(host, params, 'config', '--get', 'remote.origin.url')) || null;

async function desiredCommit(host: Host, params: GitParams): Promise<string> {
  const kept =
    params.update === false &&
    (await queryGit(host, params, 'rev-parse', '--verify', '--quiet', 'refs/rolecall/current'));
  return kept || resolveRef(host, params);
}

async function editedFiles(host: Host, params: GitParams): Promise<readonly string[]> {
  const status = await queryGit(host, params, 'status', '--porcelain', '--untracked-files=no', '--ignore-submodules');
  return status.split('\n').flatMap((line) => (line === '' ? [] : line.slice(3)));
}

async function hasOutdatedSubmodules(host: Host, params: GitParams): Promise<boolean> {
  if ((await host.stat(`${params.path}/.gitmodules`)) === undefined) return false;
  return /^[-+U]/m.test(await queryGit(host, params, 'submodule', 'status', '--recursive'));
}

async function read(host: Host, params: GitParams): Promise<Observed<GitState>> {
  const { path, ref } = params;
  if (!(await hasCheckout(host, params))) {
    const type = (await host.stat(path))?.type ?? 'directory';
    const isFree = type === 'directory' && !(await isNonEmptyDirectory(host, path));
    return isFree ? { is: 'absent' } : { is: 'unknown', reason: `${path} is not a git checkout. Move it away first.` };
  }
  const [head, desired] = [await headOf(host, params), await desiredCommit(host, params)];
  const target = desired === ref ? '' : ` (${ref} is at ${desired.slice(0, 12)})`;
  const state: GitState = {
    repository: await originOf(host, params),
    ref: head === desired ? ref : head && `${head.slice(0, 12)}${target}`,
    submodules: (await hasOutdatedSubmodules(host, params)) ? 'outdated' : 'up to date',
    edited: await editedFiles(host, params),
  };
  return { is: 'present', state };
}

/** git refuses to work in another user's checkout, even for root. */
const suggestedGit = ({ path, user = 'root' }: GitParams): string =>
  `${user === 'root' ? '' : `runuser -u ${user} -- `}git -C ${quoteIfNeeded(path)}`;

/** Throws if another commit would take work that was done on the host out of service. */
async function refuseLocalWork(host: Host, params: GitParams): Promise<void> {
  const edited = await editedFiles(host, params);
  if (edited.length > 0) {
    throw new ResourceError('local_changes', `${params.path} has edited files: ${listOf(edited)}.`, {
      hint: `Commit and push them. To set them aside instead, run "${suggestedGit(params)} stash" on the host.`,
    });
  }
  const known = ['--remotes', '--tags', '--glob=refs/rolecall/*'];
  const commit = await queryGit(host, params, 'rev-list', '--max-count=1', 'HEAD', '--not', ...known);
  if (commit === '') return;
  throw new ResourceError('local_changes', `${params.path} is at ${commit.slice(0, 12)}, which was never pushed.`, {
    hint: `Push that commit. To keep it as a tag instead, run "${suggestedGit(params)} tag kept-${commit.slice(0, 12)}" on the host.`,
  });
}

/** `git submodule update` would leave such a commit only in the submodule's reflog. */
async function refuseLocalSubmoduleWork(host: Host, params: GitParams): Promise<void> {
  if ((await host.stat(`${params.path}/.gitmodules`)) === undefined) return;
  const status = await queryGit(host, params, 'submodule', 'status', '--recursive');
  for (const [, path = ''] of status.matchAll(/^\+\w+ (.+?)(?: \([^()]*\))?$/gm)) {
    await refuseLocalWork(host, { ...params, path: `${params.path}/${path}` });
  }
}

async function checkOut(host: Host, params: GitParams, commit: string, fetches: boolean): Promise<void> {
  const head = await headOf(host, params);
  const depth = head === null && params.depth !== undefined ? [`--depth=${params.depth}`] : [];
  if (head !== commit && head !== null) await refuseLocalWork(host, params);
  if (head !== null) await refuseLocalSubmoduleWork(host, params);
  const switchTo = [
    ...(fetches ? [['fetch', ...depth, 'origin', commit]] : []),
    // These refs tell our commits from local ones, and keep the previous one from being garbage-collected.
    ...(head === null ? [] : [['update-ref', 'refs/rolecall/previous', head]]),
    ['update-ref', 'refs/rolecall/current', commit],
    ['checkout', '--quiet', '--no-overwrite-ignore', '--detach', commit],
  ];
  await runGit(host, params, [
    ['config', 'remote.origin.url', params.repository],
    ...(head === commit ? [] : switchTo),
    ['submodule', '--quiet', 'sync', '--recursive'],
    ['submodule', 'update', '--init', '--recursive'],
  ]);
}

async function write(host: Host, params: GitParams): Promise<void> {
  if (!(await hasCheckout(host, params))) {
    await makeOwnedDirectory(host, params.path, params.user);
    await runGit(host, params, [
      ['init', '--quiet'],
      ['remote', 'add', 'origin', params.repository],
    ]);
  }
  await checkOut(host, params, await desiredCommit(host, params), true);
}

/** Manages checkouts with the host's own git. */
export const gitProvider: Provider<GitParams, GitState> = {
  holdsData: true,
  want: ({ repository, ref }) => ({ repository, ref, submodules: 'up to date' }),
  read: (host, resources) => readEach(resources, (params) => read(host, params)),
  async write(host, changes) {
    for (const { params } of changes) await write(host, params);
  },
  async foresee(host, { params, found }) {
    if (found.is === 'present' && ![null, params.ref].includes(found.state.ref)) await refuseLocalWork(host, params);
  },
  footprint: ({ path }) => ({ trees: [path], needs: { path: '/usr/bin/git', packageName: 'git' } }),
  // The controller counts every warning of this kind as drift.
  warnings: ({ path }, state) =>
    state?.edited.length ? [diagnostic('checkout_edited', `${path} has edited files: ${listOf(state.edited)}`)] : [],
  async remove(host, params) {
    if (await hasCheckout(host, params)) await removeTree(host, params.path);
  },
  async capture(host, params) {
    if (!(await hasCheckout(host, params))) return { state: { commit: null } };
    return { state: { commit: await headOf(host, params), repository: await originOf(host, params) } };
  },
  keptByUndo: ({ state }) => (state?.commit === null ? 'files may have been added to the checkout' : undefined),
  async restore(host, params, { state: { commit, repository } = {} }) {
    if (typeof commit !== 'string') return;
    await checkOut(host, typeof repository === 'string' ? { ...params, repository } : params, commit, false);
  },
};
