import { findController } from './client/address.ts';
import { type Client, connect } from './client/client.ts';
import type { Context } from './context.ts';
import { pasteable } from './hints/pasteable.ts';
import { durationWithin } from './options/duration.ts';
import { printable } from './views/printable.ts';

/** Returns a client for the controller that the options and environment select. */
export function openClient(context: Context): Client {
  const timeout = context.environment.ROLECALL_TIMEOUT;
  const timeoutMs = timeout ? durationWithin('ROLECALL_TIMEOUT', timeout, '2s', '1d') : undefined;
  const shown = new Set<string>();
  return connect(findController(context), timeoutMs, (warning) => {
    if (!shown.has(warning)) context.stderr.write(`warning: ${pasteable(printable(warning))}\n`);
    shown.add(warning);
  });
}
