import { type DestinationStream, type Logger, pino } from 'pino';

/** `process.stderr` would block whenever a terminal is paused. Logging ends once the terminal has gone. */
function terminalStream(): DestinationStream {
  const stream = pino.destination(2);
  return stream.on('error', () => Object.assign(stream, { write: () => true, flushSync() {}, end() {} }));
}

/** Logs to stderr. On a full disk, `pino.destination` would throw, and then retry forever instead of exiting. */
export const openLog = (level = 'info'): Logger =>
  pino({ level }, process.stderr.isTTY ? terminalStream() : process.stderr);
