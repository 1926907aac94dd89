import { basename, dirname } from 'node:path';
import { query } from '../host/query.ts';
import { listIfAny } from './source.ts';

const LIST_REPLACED = String.raw`printf '%s\0' "$1"/[0-9]*/maps | xargs -0 grep -ahoE ' /(usr|lib|lib64|s?bin|opt)/.* \(deleted\)$' | sort -u`;

/** Messages about a process that has exited or a file that belongs to no package, and warnings. */
const HARMLESS = /\/\d+\/maps: No such (file|process)|no path found matching|^(dpkg-query: )?warning:|^\s|^$/;

/** These programs also exit with an error code if they find nothing, so only their messages reveal a failure. */
async function search(argv: readonly string[]): Promise<string[]> {
  const { exitCode, stdout, stderr } = await query(argv);
  if (exitCode === null) throw new Error(`${argv[0]} timed out or was killed`);
  const failure = stderr.split('\n').find((line) => !HARMLESS.test(line));
  if (failure !== undefined) throw new Error(failure);
  return stdout.split('\n').filter(Boolean);
}

/** Returns the packages whose old programs or libraries are still mapped by a process. Rejects if it may miss one. */
export async function replacedPackages(hasDpkg: boolean, proc = '/proc'): Promise<ReadonlySet<string>> {
  const paths = (await search(['sh', '-c', LIST_REPLACED, 'sh', proc])).flatMap((line) => {
    const path = line.trim().replace(/(\.dpkg-\w+|;\w+)? \(deleted\)$/, '');
    // The new library may have another version in its name.
    const stem = (name: string): string => name.replace(/(-[\d.]+)?\.so\b.*/, '.so');
    return listIfAny({ root: '/' }, dirname(path))
      .filter((name) => stem(name) === stem(basename(path)))
      .map((name) => `${dirname(path)}/${name}`);
  });
  if (paths.length === 0) return new Set();
  const argv = hasDpkg
    ? ['dpkg-query', '-S', ...paths.map((path) => path.replace(/^\/usr\//, '/'))]
    : ['rpm', '-qf', '--qf', '%{NAME}:\n'];
  return new Set((await search([...argv, ...paths])).map((line) => line.slice(0, Math.max(0, line.indexOf(':')))));
}
