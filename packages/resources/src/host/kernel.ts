import { diagnostic } from '@rolecall/protocol/diagnostic';
import type { Host } from '../contract/host.ts';
import { isReadOnly } from './mounts.ts';
import { textOf } from './regular-file.ts';

/**
 * Returns true if this host can set the kernel value at `path`. A container cannot, because it shares the outer
 * machine's kernel and has /proc/sys and /sys mounted read-only.
 */
export async function isSettable(host: Host, path: string): Promise<boolean> {
  // Check systemd's mounts, because systemd starts the command that sets the value.
  return !isReadOnly((await textOf(host, '/proc/1/mounts')) ?? '', path);
}

/** Returns true if this host controls its kernel, including modules and swap. */
export const ownsKernel = (host: Host): Promise<boolean> => isSettable(host, '/proc/sys');

/** The warning for a setting that is saved in a container, but does not reach the kernel. */
export const NO_EFFECT = diagnostic('no_effect_in_container', 'this has no effect in a container');
