import type { ConnectionOptions } from 'node:tls';
import { ConnectionError, ProgramError } from '@rolecall/roles/program';
import type { ClientSettings } from '../settings.ts';

export interface Endpoint {
  readonly host: string;
  readonly port: number;
  readonly connectTimeoutMs: number;
  readonly tls?: ConnectionOptions;
}

/** With TLS, the timeout includes the handshake, which is slow on a JVM that has just started. */
export const unverifiedEndpoint = ({ address, port, tls }: ClientSettings, host = address): Endpoint =>
  tls
    ? { host, port, connectTimeoutMs: 20_000, tls: { rejectUnauthorized: false } }
    : { host, port, connectTimeoutMs: 5_000 };

export const cannotConnect = ({ host, port }: Endpoint, cause: Error): ConnectionError =>
  new ConnectionError(`cassandra-cql: cannot connect to ${host} on port ${port}: ${cause.message}`, {
    wasSent: false,
    cause,
  });

/** `EX_NOPERM` in sysexits.h. It lets scripts tell an untrusted member from a stopped one. */
export const UNTRUSTED = 77;

export function untrusted({ host }: Endpoint, cause: Error): ProgramError {
  // Node appends advice about its own flags.
  const [reason] = cause.message.split(';');
  return new ProgramError(
    `cassandra-cql: cannot verify the certificate of ${host}: ${reason}. Check clientTls.ca and clientTls.verifyHostname.`,
    { exitCode: UNTRUSTED },
  );
}

export const closed = ({ host }: Endpoint): ConnectionError =>
  new ConnectionError(`cassandra-cql: ${host} closed the connection`, { wasSent: true });

export const timedOut = (): ConnectionError =>
  new ConnectionError('cassandra-cql: timed out after a minute', { wasSent: true });
