import { readFileSync, statSync } from 'node:fs';
import type { Facts, PackageList } from '@rolecall/protocol';
import { PACKAGE_NAME, PACKAGE_VERSION } from '@rolecall/protocol/limits';
import { isRhel } from '../host/family.ts';
import { installedRpms } from './rpm.ts';
import { at, type FactSource } from './source.ts';

const STATUS = '/var/lib/dpkg/status';

/** Cached by inode, mtime and size. dpkg replaces the file on every change. */
let cached: { readonly of: string; readonly packages: PackageList } | undefined;

/** Returns all packages that dpkg or rpm has installed, including held ones, with their versions. */
export function allInstalled(source: Pick<FactSource, 'root'>): PackageList {
  if (isRhel(source.root)) return Object.fromEntries(installedRpms(source).map(({ name, version }) => [name, version]));
  const path = at(source, STATUS);
  const { ino, mtimeMs, size } = statSync(path);
  const of = `${path} ${ino} ${mtimeMs} ${size}`;
  if (cached?.of !== of) cached = { of, packages: parseStatus(readFileSync(path)) };
  return cached.packages;
}

/** Returns the packages with a valid name and version. The controller would close the connection on any other entry. */
export const installedPackages = (source: Pick<FactSource, 'root'>): PackageList =>
  Object.fromEntries(
    Object.entries(allInstalled(source)).filter(
      ([name, version]) => PACKAGE_NAME.test(name) && PACKAGE_VERSION.test(version),
    ),
  );

/** Counts the installed packages. */
export const readPackages = (source: FactSource): Facts['packages'] => ({
  count: Object.keys(allInstalled(source)).length,
});

/** Decodes only the needed fields of each paragraph, because the file contains megabytes of descriptions. */
function parseStatus(status: Buffer): PackageList {
  const packages: Record<string, string> = {};
  for (let from = 0; from < status.length;) {
    const end = status.indexOf('\n\n', from);
    const paragraph = status.subarray(from, end === -1 ? status.length : end + 1);
    from = end === -1 ? status.length : end + 2;
    const field = (name: string): string => {
      const start = paragraph.indexOf(`\n${name}: `);
      if (start === -1) return '';
      return paragraph.toString('latin1', start + name.length + 3, paragraph.indexOf('\n', start + 1)).trim();
    };
    // After an interrupted upgrade a package is only unpacked or half configured, but its files are in use.
    if (/(^| not-installed| config-files)$/.test(field('Status'))) continue;
    const name = paragraph.toString('latin1', 'Package: '.length, paragraph.indexOf('\n')).trim();
    packages[Object.hasOwn(packages, name) ? `${name}:${field('Architecture')}` : name] = field('Version');
  }
  return packages;
}
