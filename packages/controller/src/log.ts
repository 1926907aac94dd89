import { type Logger, pino } from 'pino';

/** Logs to stderr. `pino.destination` would throw on a full disk, and then retry forever instead of exiting. */
export const openLog = (level = 'info'): Logger => pino({ level }, process.stderr);
