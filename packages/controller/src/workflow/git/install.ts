import { existsSync } from 'node:fs';
import { readFile, realpath, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { type ProgramOptions, runProgram } from '../../run-program.ts';

/** npm has run `prepare` scripts of linked and git dependencies despite --ignore-scripts, so it gets no shell and no git. */
const NPM_CI = [
  'npm',
  'ci',
  '--ignore-scripts',
  '--script-shell=/bin/false',
  '--git=/bin/false',
  // npm 12 refuses tarball URLs by default.
  '--allow-remote=all',
  '--no-bin-links',
  '--no-audit',
  '--no-fund',
  '--no-update-notifier',
];

/** Installs the dependencies in the lock file that is nearest to the site, if there is one. */
export async function install(tree: string, site: string, options: ProgramOptions): Promise<void> {
  const root = `${await realpath(tree)}/`;
  for (let cwd = await realpath(dirname(join(tree, site))); `${cwd}/`.startsWith(root); cwd = dirname(cwd)) {
    if (!existsSync(join(cwd, 'package-lock.json'))) continue;
    await clean(cwd);
    for (const workspace of await checkLockFile(cwd)) await prepareWorkspace(cwd, workspace);
    await runProgram([...NPM_CI, `--prefix=${cwd}`], { ...options, cwd });
    return;
  }
}

/** The repository's settings could name programs or paths, and a link could make npm empty another directory. */
async function clean(directory: string): Promise<void> {
  for (const name of ['.npmrc', 'node_modules']) await rm(join(directory, name), { recursive: true, force: true });
}

const invalid = (reason: string) => new ControllerError('bad_site', `cannot install from package-lock.json: ${reason}`);

/** Removes a workspace's scripts, because npm would fail trying to run `prepare`. */
async function prepareWorkspace(root: string, workspace: string): Promise<void> {
  const file = join(root, workspace, 'package.json');
  if (!existsSync(file) || (await realpath(file)) !== file)
    throw invalid(`${workspace}/package.json is missing, or is behind a symbolic link`);
  await clean(dirname(file));
  await writeFile(file, JSON.stringify({ ...JSON.parse(await readFile(file, 'utf8')), scripts: {} }));
}

interface LockedPackage {
  readonly resolved?: string;
  readonly link?: boolean;
  /** Set on a workspace that has been deleted. npm ignores it. */
  readonly extraneous?: boolean;
}

const isSubdirectory = (path: string): boolean =>
  path.split(/[/\\]/).every((part) => !['', '.', '..', 'node_modules'].includes(part));

/** Checks the paths in a lock file, because npm writes to all of them. Returns the workspace directories. */
async function checkLockFile(directory: string): Promise<readonly string[]> {
  const { packages } = await readFile(join(directory, 'package-lock.json'), 'utf8')
    .then(JSON.parse)
    .catch(() => ({}));
  if (packages === undefined) throw invalid('it is invalid, or from npm 6 or older');
  if (existsSync(join(directory, 'npm-shrinkwrap.json'))) throw invalid('npm-shrinkwrap.json would override it');
  const entries = Object.entries<LockedPackage>(packages);
  const workspaces = entries
    .filter(([path, { extraneous }]) => isSubdirectory(path) && !extraneous)
    .map(([path]) => path);
  for (const [path, { resolved, link }] of entries) {
    if (isSubdirectory(path) && resolved === undefined && !link) continue;
    const owner = `/${path}`.replace(/(\/node_modules\/(@[\w.-]+\/)?\w[\w.-]*)+$/, '').slice(1);
    const isInstalled = owner === '' || (owner !== path && workspaces.includes(owner));
    const hasSource = link
      ? path !== '' && workspaces.includes(resolved ?? '')
      : /^https?:\/\//.test(resolved ?? 'https://');
    if (!isInstalled || !hasSource)
      throw invalid(
        `${path} is neither from a registry nor a workspace. Import the repository's own code by its relative path, or give the site its own package-lock.json`,
      );
  }
  return workspaces;
}
