import { posix } from 'node:path';
import type { Host } from '../contract/host.ts';

/** A file in a configuration directory such as `sysctl.d`, without comments and blank lines. */
export interface ConfigFile {
  readonly name: string;
  readonly path: string;
  readonly lines: readonly string[];
}

/** In order of precedence: a file hides those with the same name further down. See sysctl.d(5). */
const PARENTS = ['/etc', '/run', '/usr/local/lib', '/usr/lib'];
const MAX_LINKS = 8;

/** Reads the files of `sysctl.d`, `modprobe.d` or a similar directory, in the order in which they are applied. */
export async function readConfigDirectory(host: Host, directory: string): Promise<readonly ConfigFile[]> {
  const paths = new Map<string, string>();
  for (const parent of PARENTS.toReversed()) {
    for (const name of await host.list(`${parent}/${directory}`)) {
      if (name.endsWith('.conf')) paths.set(name, `${parent}/${directory}/${name}`);
    }
  }
  const sorted = [...paths].sort(([first], [second]) => (first < second ? -1 : 1));
  return Promise.all(sorted.map(async ([name, path]) => ({ name, ...(await readLines(host, path)) })));
}

/** Follows symlinks, because 99-sysctl.conf links to /etc/sysctl.conf, and a link to /dev/null disables a file. */
export async function readLines(host: Host, path: string, links = 0): Promise<Omit<ConfigFile, 'name'>> {
  const entry = await host.stat(path);
  if (entry?.target !== undefined && links < MAX_LINKS)
    return readLines(host, posix.resolve(posix.dirname(path), entry.target), links + 1);
  const text = entry?.type === 'file' ? new TextDecoder().decode(await host.readFile(path)) : '';
  const lines = text.split('\n').map((line) => line.trim());
  return { path, lines: lines.filter((line) => line !== '' && !/^[#;]/.test(line)) };
}
