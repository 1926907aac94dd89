import { existsSync, readFileSync } from 'node:fs';
import { commandFailed, succeeded } from '@rolecall/resources/checked';
import { query } from '../query.ts';

/** True in permissive mode too, because the labels must be right before anyone switches to enforcing. */
export const hasSelinux = (): boolean => existsSync('/sys/fs/selinux/enforce') && existsSync('/etc/selinux/config');

/** Returns a path by which a child process reaches one of our descriptors, so that the file cannot be swapped. */
export const descriptorPath = (fd: number): string => `/proc/${process.pid}/fd/${fd}`;

async function run(path: string, argv: readonly string[]): Promise<string> {
  const completed = await query(argv);
  // NFS, FAT and mounts with `context=` have one label for all their files.
  if (succeeded(completed) || /Operation not supported$/m.test(completed.stderr)) return completed.stdout.trim();
  throw commandFailed(`failed to set the SELinux label of ${path}`, argv, completed);
}

/** Like restorecon, we leave these types alone. Container engines put them on their volumes, for example. */
function isCustomizable(label: string): boolean {
  const policy = /^SELINUXTYPE=(\S+)/m.exec(readFileSync('/etc/selinux/config', 'utf8'))?.[1];
  const list = `/etc/selinux/${policy}/contexts/customizable_types`;
  return (
    existsSync(list) &&
    readFileSync(list, 'utf8')
      .split('\n')
      .includes(label.split(':')[2] ?? label)
  );
}

/** Copies the label of the file at `path` to its replacement. */
export async function copyLabel(oldFd: number, newFd: number, path: string): Promise<void> {
  if (hasSelinux()) await run(path, ['chcon', `--reference=${descriptorPath(oldFd)}`, descriptorPath(newFd)]);
}

/** Gives the new entry at `handle` the label that the policy has for `path`, instead of the inherited one. */
export async function applyPolicyLabel(handle: string, path: string, type: 'file' | 'dir' | 'lnk_file'): Promise<void> {
  if (!hasSelinux()) return;
  // A file's handle is its descriptor, which must be followed. Other handles are names, which must not be.
  const follows = type === 'file';
  const [inherited, label] = await Promise.all([
    run(path, ['stat', '--format=%C', ...(follows ? ['--dereference'] : []), handle]),
    run(path, ['matchpathcon', '-n', '-m', type, path]),
  ]);
  if (label === '<<none>>' || label === inherited || isCustomizable(inherited)) return;
  await run(path, ['chcon', ...(follows ? [] : ['--no-dereference']), label, handle]);
}
