import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { decodeSavedText } from '@rolecall/protocol/saved-text';

/**
 * The text of a program for hosts that stands in a file beside the role: `programText(new URL('./member.sh', import.meta.url))`. The site's
 * bundle carries each file that is named so. A byte order mark and Windows line endings are removed, because they would break the `#!` line.
 */
export const programText = (file: URL): string => decodeSavedText(readFileSync(file), basename(String(file)));
