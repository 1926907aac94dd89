import { findController } from './client/address.ts';
import { type Client, connect } from './client/client.ts';
import type { Context } from './context.ts';
import { durationWithin } from './duration.ts';

/** The controller that this command line means. */
export function openClient(context: Context): Client {
  const timeout = context.environment.ROLECALL_TIMEOUT;
  const timeoutMs = timeout ? durationWithin('ROLECALL_TIMEOUT', timeout, '2s', '1d') : undefined;
  return connect(findController(context), timeoutMs);
}
