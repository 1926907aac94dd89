import { quoteIfNeeded } from './shell-quote.ts';

/** Returns the advice for restoring the controller's data directory from a backup. */
export const restoreHint = (data: string): string =>
  `Stop the controller, move ${data} aside, then pass a backup file to \`controller data restore --data ${quoteIfNeeded(data)}\``;
