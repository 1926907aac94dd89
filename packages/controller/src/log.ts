import { type Logger, pino } from 'pino';

/**
 * Logs to stderr. On a full disk, `pino.destination` would throw, and then retry forever instead of exiting. On a
 * terminal, `process.stderr` would block whenever its reader pauses.
 */
export const openLog = (level = 'info'): Logger =>
  pino({ level }, process.stderr.isTTY ? pino.destination(2) : process.stderr);
