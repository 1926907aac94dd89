import type { Details } from '@rolecall/protocol';
import { compareRpmVersions } from '@rolecall/protocol/rpm-version';
import { awaitingReboot, bootTimeOf, NEEDS_RESTARTING_DIR } from '@rolecall/resources/rpm-database';
import { isRhel } from '../host/family.ts';
import { allInstalled } from './packages.ts';
import { installedRpms } from './rpm.ts';
import { type FactSource, listIfAny, readText, readTextIfAny } from './source.ts';
import { containerKind } from './virtualisation.ts';

/** Debian and Ubuntu packages create this file to request a reboot. The `.pkgs` file next to it lists them. */
const FLAG_FILE = '/run/reboot-required';
const MAX_PACKAGES = 64;
const MAX_NAME = 128;

/**
 * Returns whether the host needs a reboot, and why. Not every host writes the flag file, so kernel versions are
 * compared too.
 */
export function readReboot(source: Pick<FactSource, 'root'>): NonNullable<Details['reboot']> {
  const isRequested = readTextIfAny(source, FLAG_FILE) !== undefined;
  const packages = (readTextIfAny(source, `${FLAG_FILE}.pkgs`) ?? '').split('\n').filter((name) => name !== '');
  const updated = isRhel(source.root) ? updatedCorePackages(source) : [];
  const kernel = newerKernel(source) ?? null;
  return {
    required: isRequested || updated.length > 0 || kernel !== null,
    packages: [...new Set([...packages, ...updated].map((name) => name.slice(0, MAX_NAME)))]
      .sort()
      .slice(0, MAX_PACKAGES),
    kernel,
  };
}

/**
 * Returns the newest installed kernel of the running flavor, if it is newer than the running one. Containers have no
 * kernel of their own.
 */
function newerKernel(source: Pick<FactSource, 'root'>): string | undefined {
  if (containerKind(source) !== undefined) return undefined;
  const running = readText(source, '/proc/sys/kernel/osrelease');
  if (isRhel(source.root)) return newerRpmKernel(source, running);
  const flavour = flavourOf(running);
  return installedKernels(source)
    .filter((release) => flavourOf(release) === flavour)
    .reduce<string | undefined>(
      (newest, release) => (isNewer(release, newest ?? running) ? release : newest),
      undefined,
    );
}

function updatedCorePackages(source: Pick<FactSource, 'root'>): readonly string[] {
  const bootTime = bootTimeOf(readText(source, '/proc/stat'), readText(source, '/proc/1/stat'));
  const configs = listIfAny(source, NEEDS_RESTARTING_DIR)
    .filter((name) => name.endsWith('.conf'))
    .map((name) => readTextIfAny(source, `${NEEDS_RESTARTING_DIR}/${name}`) ?? '');
  return awaitingReboot(installedRpms(source), bootTime, Date.now() / 1000, configs);
}

/** A release looks like `5.14.0-503.el9.x86_64`. Other flavors add `+rt` or `+64k`, and Oracle's has `el9uek`. */
function newerRpmKernel(source: Pick<FactSource, 'root'>, running: string): string | undefined {
  const flavor = /(?:\+|\.el\d+(?=uek))(\w+)/.exec(running)?.[1];
  const kernel = installedRpms(source).find(({ name }) => name === (flavor ? `kernel-${flavor}-core` : 'kernel-core'));
  const release = kernel && `${kernel.version}.${kernel.architecture}`;
  return release !== undefined && compareRpmVersions(release, running) > 0 ? release : undefined;
}

const installedKernels = (source: Pick<FactSource, 'root'>): readonly string[] =>
  Object.keys(allInstalled(source)).flatMap(
    (name) => /^linux-image-(?:unsigned-)?(\d.*?)(?:-unsigned)?$/.exec(name)?.[1] ?? [],
  );

/**
 * Extracts the flavor, such as `cloud-amd64` or `generic`. For `6.1.0-37-amd64` and `6.12.41+deb13-amd64` it is
 * `amd64`.
 */
const flavourOf = (release: string): string => /-([a-z].*)$/.exec(release)?.[1] ?? '';

function isNewer(release: string, than: string): boolean {
  const [a, b] = [release, than].map((text) => (text.match(/\d+/g) ?? []).map(Number));
  const at = (a ?? []).findIndex((number, i) => number !== b?.[i]);
  return at !== -1 && (a?.[at] ?? 0) > (b?.[at] ?? -1);
}
