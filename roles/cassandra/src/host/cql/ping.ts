import { connect } from 'node:net';
import { connect as connectTls } from 'node:tls';
import { ProgramError } from '@rolecall/roles/program';
import type { ClientSettings } from '../settings.ts';
import { cannotConnect, closed, timedOut, unverifiedEndpoint } from './endpoint.ts';
import { REPLY_TIMEOUT_MS } from './session.ts';

const OPTIONS_REQUEST = Buffer.from([4, 0, 0, 0, 5, 0, 0, 0, 0]);
const HEADER_BYTES = 9;
const OPCODE_OFFSET = 4;
const SUPPORTED = 6;

/**
 * Checks that a member accepts clients. The driver cannot do that without a login, which needs a quorum.
 *
 * A ping sends no credentials, and does not verify the certificate: the unit stops a server that fails it, so an expired
 * certificate would keep the member from starting.
 */
export async function ping(client: ClientSettings, address?: string): Promise<void> {
  const endpoint = unverifiedEndpoint(client, address);
  const { host, port, tls } = endpoint;
  const socket = tls === undefined ? connect(port, host) : connectTls(port, host, tls);
  const header = await new Promise<Buffer>((resolve, reject) => {
    let received = Buffer.alloc(0);
    socket.setTimeout(endpoint.connectTimeoutMs);
    socket.on('connect', () => socket.setTimeout(REPLY_TIMEOUT_MS));
    socket.on('timeout', () =>
      reject(socket.connecting ? cannotConnect(endpoint, new Error('timed out')) : timedOut()),
    );
    socket.on('error', (error) => reject(cannotConnect(endpoint, error)));
    socket.on('close', () => reject(closed(endpoint)));
    socket.on('data', (chunk: Buffer) => {
      received = Buffer.concat([received, chunk]);
      if (received.length >= HEADER_BYTES) resolve(received);
    });
    socket.write(OPTIONS_REQUEST);
  }).finally(() => socket.destroy());
  if (header[OPCODE_OFFSET] !== SUPPORTED) throw new ProgramError(`cassandra-cql: ${host} rejected the ping`);
}
