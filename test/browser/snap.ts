import { readFileSync, realpathSync, statSync } from 'node:fs';
import { basename } from 'node:path';

const MAX_SCRIPT_BYTES = 65_536;

/** Whether a program is a snap, or a script that starts one, such as Ubuntu's `chromium-browser`. */
export const isSnap = (path: string): boolean =>
  basename(realpathSync(path)) === 'snap' ||
  (statSync(path).size < MAX_SCRIPT_BYTES && readFileSync(path, 'utf8').includes('/snap/bin/'));
