import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { DEBIAN_MARKER, RHEL_MARKER, SYSTEM_PYTHONS } from '@rolecall/resources/family';

/** Returns true if the system at `root` is RHEL or one of its rebuilds. */
export const isRhel = (root = '/'): boolean =>
  existsSync(join(root, RHEL_MARKER)) && !existsSync(join(root, DEBIAN_MARKER));

/** Returns the Python that dnf uses. Unlike Perl, tar and xz, it is on every host of the RHEL family. */
export const systemPython = (): string => SYSTEM_PYTHONS[existsSync(SYSTEM_PYTHONS[0]) ? 0 : 1];
