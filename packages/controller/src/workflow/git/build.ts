import { existsSync } from 'node:fs';
import { readFile, realpath, rm } from 'node:fs/promises';
import { dirname, extname, join } from 'node:path';
import type { FollowSettings } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { type ProgramOptions, runProgram } from '../../run-program.ts';

const WORKER = join(import.meta.dirname, `build-worker${extname(import.meta.filename)}`);
/** npm has run `prepare` scripts of linked and git dependencies despite --ignore-scripts, so it gets no shell and no git. */
const NPM_CI = [
  'npm',
  'ci',
  '--ignore-scripts',
  '--script-shell=/bin/false',
  '--git=/bin/false',
  '--no-bin-links',
  '--no-audit',
  '--no-fund',
  '--no-update-notifier',
];

/** Installs the dependencies in the lock file that is nearest to the site, if there is one. */
async function install(tree: string, site: string, options: ProgramOptions): Promise<void> {
  const root = `${await realpath(tree)}/`;
  for (let cwd = await realpath(dirname(join(tree, site))); `${cwd}/`.startsWith(root); cwd = dirname(cwd)) {
    if (!existsSync(join(cwd, 'package-lock.json'))) continue;
    // The repository's settings could name programs or paths, and a link could make npm empty another directory.
    for (const name of ['.npmrc', 'node_modules']) await rm(join(cwd, name), { recursive: true, force: true });
    await checkLockFile(cwd);
    await runProgram([...NPM_CI, `--prefix=${cwd}`], { ...options, cwd });
    return;
  }
}

/** npm writes to whatever paths the lock file names. */
async function checkLockFile(directory: string): Promise<void> {
  const invalid = (reason: string) =>
    new ControllerError('bad_site', `Cannot install from package-lock.json: ${reason}`);
  const { packages } = await readFile(join(directory, 'package-lock.json'), 'utf8')
    .then(JSON.parse)
    .catch(() => ({}));
  if (packages === undefined) throw invalid('it is invalid, or from npm 6 or older');
  if (existsSync(join(directory, 'npm-shrinkwrap.json'))) throw invalid('npm-shrinkwrap.json would override it');
  for (const [path, { resolved, link }] of Object.entries<{ resolved?: string; link?: boolean }>(packages)) {
    const isInstalled = path === '' || /^(\/node_modules\/(@[\w.-]+\/)?\w[\w.-]*)+$/.test(`/${path}`);
    if (!isInstalled || link || !/^https?:\/\//.test(resolved ?? 'https://'))
      throw invalid(`${path} is not from a registry. Import the repository's own code by its relative path`);
  }
}

/** Bundles and type-checks a checked-out site. `scratch` is an empty directory outside `tree`. */
export async function buildCheckout(
  tree: string,
  scratch: string,
  { path, parameters }: Pick<FollowSettings, 'path' | 'parameters'>,
  options: ProgramOptions,
): Promise<Uint8Array> {
  if (!existsSync(join(tree, path))) throw new ControllerError('no_site', `The commit has no file ${path}`);
  await install(tree, path, {
    ...options,
    environment: { npm_config_cache: join(scratch, 'npm'), ...options.environment },
  });
  const output = join(scratch, 'bundle');
  const errors = await runProgram([process.execPath, WORKER, path, JSON.stringify(parameters), output], {
    ...options,
    cwd: tree,
    environment: { XDG_CACHE_HOME: scratch },
  });
  if (errors.length > 0) throw new ControllerError('bad_site', errors.toString().trim());
  return readFile(output);
}
