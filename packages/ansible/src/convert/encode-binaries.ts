import { isUtf8 } from 'node:buffer';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { BINARY_SUFFIX } from '../binary-files.ts';
import { filesBelow } from './role-folder.ts';

/** Replaces the files in a directory of the site that are not text with their base64. */
export function encodeBinaries(directory: string): void {
  for (const path of filesBelow(directory).map((name) => join(directory, name))) {
    const bytes = readFileSync(path);
    if (isUtf8(bytes)) continue;
    writeFileSync(`${path}${BINARY_SUFFIX}`, `${bytes.toString('base64')}\n`);
    rmSync(path);
  }
}
