import type { Details } from '@rolecall/protocol';
import { allInstalled } from './packages.ts';
import { type FactSource, readText, readTextIfAny } from './source.ts';
import { containerKind } from './virtualisation.ts';

/** Where packages of Debian and Ubuntu ask for a reboot; beside it, with `.pkgs`, which ones did. */
const ASKED = '/run/reboot-required';
const MAX_PACKAGES = 64;
const MAX_NAME = 128;

/** Whether the host waits for a reboot, and why. Not every host has something that writes the file, so kernels are compared, too. */
export function readReboot(source: Pick<FactSource, 'root'>): NonNullable<Details['reboot']> {
  const asked = readTextIfAny(source, ASKED) !== undefined;
  const packages = (readTextIfAny(source, `${ASKED}.pkgs`) ?? '').split('\n').filter((name) => name !== '');
  const kernel = newerKernel(source) ?? null;
  return {
    required: asked || kernel !== null,
    packages: [...new Set(packages.map((name) => name.slice(0, MAX_NAME)))].sort().slice(0, MAX_PACKAGES),
    kernel,
  };
}

/** The newest kernel that is installed, where an older one of the same flavour runs. A container has none of its own. */
function newerKernel(source: Pick<FactSource, 'root'>): string | undefined {
  if (containerKind(source) !== undefined) return undefined;
  const running = readText(source, '/proc/sys/kernel/osrelease');
  const flavour = flavourOf(running);
  return installedKernels(source)
    .filter((release) => flavourOf(release) === flavour)
    .reduce<string | undefined>(
      (newest, release) => (isNewer(release, newest ?? running) ? release : newest),
      undefined,
    );
}

const installedKernels = (source: Pick<FactSource, 'root'>): readonly string[] =>
  Object.keys(allInstalled(source)).flatMap(
    (name) => /^linux-image-(?:unsigned-)?(\d.*?)(?:-unsigned)?$/.exec(name)?.[1] ?? [],
  );

/** `amd64` of `6.1.0-37-amd64` and of `6.12.41+deb13-amd64`, `cloud-amd64`, `generic`. */
const flavourOf = (release: string): string => /-([a-z].*)$/.exec(release)?.[1] ?? '';

function isNewer(release: string, than: string): boolean {
  const [a, b] = [release, than].map((text) => (text.match(/\d+/g) ?? []).map(Number));
  const at = (a ?? []).findIndex((number, i) => number !== b?.[i]);
  return at !== -1 && (a?.[at] ?? 0) > (b?.[at] ?? -1);
}
