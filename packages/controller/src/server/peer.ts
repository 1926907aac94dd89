import type { X509Certificate } from 'node:crypto';
import type { Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import type { Parts } from '../api/parts.ts';
import { type Identified, identify, recordFirstUse } from '../pki/ca/identify.ts';

/** Identifies the host on a connection by its client certificate. */
export async function identifyPeerHost(
  { database, hostCa }: Pick<Parts, 'database' | 'hostCa'>,
  socket: Socket,
): Promise<Identified> {
  const certificate = certificateOf(socket);
  const found = await identify(database, hostCa, certificate, Date.now());
  if (found.ok && found.firstUse && certificate !== undefined) await recordFirstUse(database, found, certificate);
  return found;
}

/**
 * Caches each socket's certificate during connection setup. Reading it is the main cost when thousands of agents
 * connect together.
 */
const certificates = new WeakMap<Socket, X509Certificate | undefined>();

export function certificateOf(socket: Socket): X509Certificate | undefined {
  if (!(socket instanceof TLSSocket)) return undefined;
  if (!certificates.has(socket)) certificates.set(socket, socket.getPeerX509Certificate());
  return certificates.get(socket);
}

/** Drops the cached certificate. A connection lasts for weeks, and needs it again only for a renewal. */
export const forgetCertificate = (socket: Socket): boolean => certificates.delete(socket);
