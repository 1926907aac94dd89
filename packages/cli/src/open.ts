import { findController } from './client/address.ts';
import { type Client, connect } from './client/client.ts';
import type { Context } from './context.ts';
import { durationWithin } from './options/duration.ts';
import { fromController, warn } from './warn.ts';

/** Returns a client for the controller that the options and environment select. */
export function openClient(context: Context): Client {
  const timeout = context.environment.ROLECALL_TIMEOUT;
  const timeoutMs = timeout ? durationWithin('ROLECALL_TIMEOUT', timeout, '2s', '1d') : undefined;
  return connect(findController(context), timeoutMs, (text) => warn(context, 'query', fromController(text)));
}
