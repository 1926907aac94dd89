import { readFileSync } from 'node:fs';
import type { Input } from '@rolecall/protocol';

/** Allows for a slow connection and many repositories. */
const REFRESH_MS = 600_000;

/** Returns the command that refreshes the package lists of the matching hosts. */
export const refreshListsCommand = (where: string): Input<'command.run'> => ({
  where,
  argv: ['sh', '-c', readFileSync(new URL('./refresh-lists.sh', import.meta.url), 'utf8'), 'refresh-lists'],
  tty: false,
  timeoutMs: REFRESH_MS,
});
