import { mkdirSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import type { FromAgentOf, ToAgentOf } from '@rolecall/protocol';
import { messageOf } from '../error.ts';
import { startWorkerUnit } from '../host/commands/unit.ts';
import type { Endpoint } from '../host/packet-filter/reach.ts';

const TIMEOUT_MS = 30_000;

/**
 * Passes a request to the worker that runs Ansible's processes, or starts the worker. Nothing is journalled or logged,
 * because Ansible's traffic contains secrets that Rolecall cannot recognise.
 */
export async function forwardExchange(
  runDirectory: string,
  controller: Endpoint,
  { id, worker, body, start }: ToAgentOf<'exchange'>,
): Promise<FromAgentOf<'exchanged'>> {
  const directory = `${runDirectory}/workers`;
  const path = `${directory}/${worker}`;
  const reply = (body = '') => ({ type: 'exchanged', id, body }) as const;
  try {
    if (!start)
      return reply((await text(connect({ path, signal: AbortSignal.timeout(TIMEOUT_MS) }).end(body))) || '{}');
    mkdirSync(directory, { recursive: true, mode: 0o700 });
    writeFileSync(`${path}.cjs`, body);
    await startWorkerUnit([process.execPath, `${path}.cjs`, path, controller.host, String(controller.port)]);
    return reply();
  } catch (error) {
    const isAbsent = (error as NodeJS.ErrnoException).syscall === 'connect';
    return reply(isAbsent ? '' : JSON.stringify({ failure: messageOf(error) }));
  }
}
