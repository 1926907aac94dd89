import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { PackageEffect } from '@rolecall/protocol';
import { installedRpms } from '../../facts/rpm.ts';
import { isRhel } from '../../host/family.ts';

/** Returns the packages whose versions differ between the copy and the host. */
export function packageEffects(root: string): readonly PackageEffect[] {
  const [before, after] = [versionsIn('/'), versionsIn(root)];
  const names = [...new Set([...before.keys(), ...after.keys()])].sort();
  return names.flatMap((name) => {
    const [from, to] = [before.get(name) ?? null, after.get(name) ?? null];
    return from === to ? [] : [{ name, from, to }];
  });
}

/**
 * Maps installed packages to their versions. A second architecture of a package is keyed as `NAME:ARCH` (see
 * deb-control(5)).
 */
function versionsIn(root: string): ReadonlyMap<string, string> {
  if (isRhel()) return new Map(installedRpms({ root }).map(({ name, version }) => [name, version]));
  const versions = new Map<string, string>();
  for (const paragraph of readDpkgStatus(root).split('\n\n')) {
    const field = (name: string): string => new RegExp(`^${name}: (.*)$`, 'm').exec(paragraph)?.[1] ?? '';
    if (!field('Status').endsWith(' installed')) continue;
    const id = versions.has(field('Package')) ? `${field('Package')}:${field('Architecture')}` : field('Package');
    versions.set(id, field('Version'));
  }
  return versions;
}

function readDpkgStatus(root: string): string {
  try {
    return readFileSync(join(root, 'var/lib/dpkg/status'), 'utf8');
  } catch {
    // The host has no dpkg.
    return '';
  }
}
