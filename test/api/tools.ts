import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { installPython, once, run } from '../ansible/install.ts';

const CACHE = join(import.meta.dirname, '../../.cache/api');

/** Installs a package from PyPI in its own environment, and returns the directory of its programs. */
export function installFromPypi(name: string, version: string): string {
  const environment = join(CACHE, `${name}-${version}`);
  once(environment, () => {
    run(installPython('3.11'), '-m', 'venv', '--copies', environment);
    run(join(environment, 'bin/pip'), 'install', '--quiet', `${name}==${version}`);
  });
  return join(environment, 'bin');
}

/** Installs a package from conda-forge, and returns the directory of its programs. */
export function installFromCondaForge(name: string, version: string): string {
  const prefix = join(CACHE, `${name}-${version}`);
  once(prefix, () => run('micromamba', 'create', '-y', '-p', prefix, '-c', 'conda-forge', `${name}=${version}`));
  return join(prefix, 'bin');
}

/** Runs a program without blocking a controller in this process. Rejects with all of its output if it fails. */
export const outputOf = (
  [program = '', ...args]: readonly string[],
  options: { readonly cwd?: string; readonly env?: NodeJS.ProcessEnv; readonly timeout?: number } = {},
): Promise<string> =>
  new Promise((resolve, reject) => {
    execFile(program, args, { env: {}, timeout: 240_000, maxBuffer: 64 * 1024 ** 2, ...options }, (error, stdout) =>
      error === null ? resolve(stdout) : reject(new Error(`${stdout}\n${error.message}`)),
    );
  });
