import type { Host } from '../contract/host.ts';
import { commandFailed, succeeded } from '../host/checked.ts';
import { ownsKernel } from '../host/kernel.ts';
import { textOf } from '../host/regular-file.ts';

const FAILURE = 'failed to check for a new kernel';

const numbersIn = (text: string): readonly number[] => (text.match(/\d+/g) ?? []).map(Number);

function isNewer(image: string, running: string): boolean {
  const current = numbersIn(running);
  const differences = numbersIn(image).map((number, index) => number - (current[index] ?? -1));
  return (differences.find((difference) => difference !== 0) ?? 0) > 0;
}

/** Returns true if an image lacks the running kernel's build string. Some upgrades keep the name of the release. */
async function isAnotherBuild(host: Host, image: string): Promise<boolean> {
  const build = ((await textOf(host, '/proc/sys/kernel/version')) ?? '').trim();
  const argv = ['grep', '--quiet', '--text', '--fixed-strings', '--', build, image];
  const completed = await host.query(argv);
  if (!succeeded(completed) && completed.exitCode !== 1) throw commandFailed(FAILURE, argv, completed);
  return !succeeded(completed);
}

/**
 * Returns the image of a newer kernel that was installed after this boot began, if there is one. Debian creates no flag
 * file for that unless unattended-upgrades is installed.
 *
 * Either test alone could reboot a host in every apply: the version if the host is pinned to an older kernel, and the
 * time if the clock was wrong or something runs chmod on /boot.
 */
export async function newKernel(host: Host): Promise<string | undefined> {
  const hasKernels = (await host.list('/boot')).some((name) => name.startsWith('vmlinuz-'));
  if (!hasKernels || !(await ownsKernel(host))) return undefined;
  const bootTime = /^btime (\d+)$/m.exec((await textOf(host, '/proc/stat')) ?? '')?.[1];
  const argv = ['find', '/boot/', '-maxdepth', '1', '-name', 'vmlinuz-*', '-newerct', `@${bootTime}`];
  const completed = await host.query(argv);
  if (!succeeded(completed)) throw commandFailed(FAILURE, argv, completed);
  const images = completed.stdout.split('\n').sort();
  const running = `/boot/vmlinuz-${((await textOf(host, '/proc/sys/kernel/osrelease')) ?? '').trim()}`;
  const newer = images.find((image) => isNewer(image, running));
  return newer ?? (images.includes(running) && (await isAnotherBuild(host, running)) ? running : undefined);
}
