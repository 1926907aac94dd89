import { once } from 'node:events';
import { chmodSync, rmSync } from 'node:fs';
import { createServer as createPlain, type RequestListener, type Server } from 'node:http';
import { createServer as createSecure, type Server as SecureServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import type { TlsOptions } from 'node:tls';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { enforceConnectionQuotas } from './connection-quotas.ts';

/** No legitimate client exceeds these request limits. */
const LIMITS = { headersTimeout: 10_000, requestTimeout: 600_000, maxHeaderSize: 8 * 1024 };
/** Enough for 10,000 agents plus operators. */
const MAX_CONNECTIONS = 12_000;

/**
 * Listens for agents and operators. TLS requests a client certificate but does not require one: each route does its own
 * authentication.
 * @throws ControllerError `port_in_use`
 */
export async function listenSecure(
  context: TlsOptions,
  port: number,
  listener: RequestListener,
  address?: string,
): Promise<SecureServer> {
  const options = {
    ...context,
    requestCert: true,
    rejectUnauthorized: false,
    handshakeTimeout: 10_000,
    ...LIMITS,
  };
  const server = createSecure(options, listener);
  server.maxConnections = MAX_CONNECTIONS;
  enforceConnectionQuotas(server);
  await listening(server, () => server.listen(port, address), port);
  return server;
}

/** Listens for local operators on a Unix socket that only its owner can access. */
export async function listenLocal(data: string, listener: RequestListener): Promise<Server> {
  const path = join(data, 'control.sock');
  // We hold the data directory's lock, so an existing socket was left by a controller that crashed.
  rmSync(path, { force: true });
  const server = createPlain(LIMITS, listener);
  await listening(server, () => server.listen(path), path);
  chmodSync(path, 0o600);
  return server;
}

export const portOf = (server: Pick<Server, 'address'>): number => (server.address() as AddressInfo).port;

async function listening(server: { once: Server['once'] }, listen: () => void, where: number | string): Promise<void> {
  listen();
  try {
    await once(server as Server, 'listening');
  } catch (cause) {
    throw listenError(cause as NodeJS.ErrnoException, where);
  }
}

function listenError(cause: NodeJS.ErrnoException, where: number | string): ControllerError {
  const what = typeof where === 'number' ? `port ${where}` : where;
  if (cause.code === 'EADDRINUSE') {
    return new ControllerError('port_in_use', `${what} is in use by another program`, {
      hint: 'stop that program, or choose another port with --port',
      cause,
    });
  }
  if (cause.code === 'EINVAL' && typeof where === 'string') {
    return new ControllerError('cannot_listen', `cannot listen on ${what}: the path is too long for a socket`, {
      hint: 'the limit is about 100 bytes: choose a shorter directory with --data, or with TMPDIR if it is a temporary one',
      cause,
    });
  }
  return new ControllerError('cannot_listen', `cannot listen on ${what}: ${cause.message}`, { cause });
}
