import { setTimeout as sleep } from 'node:timers/promises';
import type { ExchangeResponse, Input } from '@rolecall/protocol';
import type { Client } from '../client/client.ts';

const RECONNECT_MS = 60_000;
const RETRY_MS = 250;
/** After these errors, the host may or may not have received the request. */
const INTERRUPTED = ['unreachable', 'no_answer', 'no_controller', 'timed_out', 'ECONNRESET'];

/** Sends a request. If the host disconnects while a process runs, waits for it to come back. */
export async function exchangeWithRetries(
  client: Pick<Client, 'call'>,
  input: Input<'ansible.exchange'>,
  signal: AbortSignal,
): Promise<ExchangeResponse> {
  let { request } = input;
  let deadline: number | undefined;
  for (;;) {
    try {
      return await client.call('ansible.exchange', { ...input, request }, signal);
    } catch (error) {
      const { code = '' } = error as { readonly code?: string };
      const { start, ...withoutStart } = request;
      deadline ??= performance.now() + RECONNECT_MS;
      if (performance.now() > deadline) throw error;
      // A host that has rebooted would run the command a second time.
      if (INTERRUPTED.includes(code)) request = withoutStart;
      else if (code !== 'busy' && (code !== 'offline' || start !== undefined)) throw error;
      await sleep(RETRY_MS, undefined, { signal });
    }
  }
}
