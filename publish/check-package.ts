import { execFileSync } from 'node:child_process';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { extname, join } from 'node:path';
import { PROGRAM_NAMES } from './program.ts';

const TIMEOUT_MS = 600_000;

/** Returns the command that puts a package's files under `root`, without running its scripts. */
function unpackCommand(file: string, root: string): [string, string[]] {
  switch (extname(file)) {
    case '.deb':
      return ['dpkg-deb', ['--extract', file, root]];
    case '.rpm':
      return ['bash', ['-o', 'pipefail', '-c', 'rpm2archive - <"$1" | tar -xzC "$2"', 'unpack', file, root]];
    default:
      return ['npm', ['install', '--global', '--offline', '--ignore-scripts', '--prefix', join(root, 'usr'), file]];
  }
}

/**
 * Unpacks a package outside the checkout, and uses it to create and validate a site.
 * @throws Error if a command fails, or reports another version
 */
export function checkPackage(file: string, version: string): void {
  using root = mkdtempDisposableSync(join(tmpdir(), 'rolecall-package-'));
  const options = { cwd: root.path, encoding: 'utf8', timeout: TIMEOUT_MS } as const;
  execFileSync(...unpackCommand(file, root.path), options);
  const env = { PATH: '/usr/bin:/bin', HOME: root.path, ROLECALL_DATA: join(root.path, 'data') };
  const run = (name: string, ...args: string[]): string =>
    execFileSync(join(root.path, 'usr/bin', name), args, { ...options, env }).trim();
  for (const name of PROGRAM_NAMES) {
    const found = run(name, '--version');
    if (found !== version) throw new Error(`${file}: ${name} --version prints "${found}" instead of ${version}`);
  }
  run('controller', 'init', 'site');
  run('controller', '--standalone', 'validate', 'site/site.ts');
}
