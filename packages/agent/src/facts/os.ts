import { existsSync } from 'node:fs';
import { arch } from 'node:process';
import type { Facts } from '@rolecall/protocol';
import { isRhel } from '../host/family.ts';
import { at, type FactSource, readPairs, readText, readTextIfAny } from './source.ts';

/** Debian names of the two supported architectures. */
const DEBIAN_NAMES: Readonly<Record<string, string>> = { x64: 'amd64', arm64: 'arm64' };

/** Returns the distribution, release and machine id. `architecture` uses Debian's names: `amd64` or `arm64`. */
export function readOs(source: FactSource): Facts['os'] {
  const release = readPairs(readText(source, '/etc/os-release'), '=');
  const field = (key: string): string | undefined => release.get(key)?.replace(/^(["'])(.*)\1$/, '$2');
  return {
    id: field('ID') ?? 'linux',
    name: field('PRETTY_NAME') ?? field('NAME') ?? 'Linux',
    // Debian testing and unstable have no VERSION_ID. Their debian_version looks like "trixie/sid".
    version: field('VERSION_ID') ?? readTextIfAny(source, '/etc/debian_version') ?? 'rolling',
    codename: field('VERSION_CODENAME') ?? '',
    architecture: DEBIAN_NAMES[arch] ?? arch,
    machineId: readText(source, '/etc/machine-id'),
    apparmor: existsSync(at(source, '/sys/kernel/security/apparmor')),
    ...(isRhel(source.root) && { selinux: readSelinux(source) }),
  };
}

/** A mode is `enforcing`, `permissive` or `disabled`. The configured one applies from the next boot. */
function readSelinux(source: FactSource) {
  const config = readPairs(readTextIfAny(source, '/etc/selinux/config') ?? '', '=');
  const enforce = readTextIfAny(source, '/sys/fs/selinux/enforce');
  return {
    mode: enforce === undefined ? 'disabled' : enforce === '1' ? 'enforcing' : 'permissive',
    configuredMode: config.get('SELINUX') ?? 'disabled',
    policy: config.get('SELINUXTYPE') ?? '',
  };
}
