import type { X509Certificate } from 'node:crypto';
import type { Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import type { Parts } from '../api/parts.ts';
import { type Identified, identify, recordFirstUse } from '../pki/ca/identify.ts';
import { findHost } from '../store/hosts/hosts.ts';
import { RelayedSocket, relayOf } from './relayed-socket.ts';

/** Identifies the host on a connection by its client certificate. */
export const identifyPeerHost = (parts: Pick<Parts, 'database' | 'hostCa'>, socket: Socket): Promise<Identified> =>
  identifyHost(parts, certificateOf(socket), relayOf(socket));

/** Identifies the host that presented a certificate to `relay`, or to this controller if `relay` is null. */
export async function identifyHost(
  { database, hostCa }: Pick<Parts, 'database' | 'hostCa'>,
  certificate: X509Certificate | undefined,
  relay: string | null,
): Promise<Identified> {
  const found = await identify(database, hostCa, certificate, Date.now(), relay);
  if (found.ok && found.firstUse && certificate !== undefined) await recordFirstUse(database, found, certificate);
  // A revocation that was committed during these reads could not close this connection yet.
  const isRevoked =
    found.ok && (findHost(database, found.host)?.revoked || database.hosts.identities.get(found.host) !== found.hostId);
  return isRevoked ? { ok: false, reason: `${found.host} was revoked or re-enrolled` } : found;
}

/**
 * Caches each socket's certificate during connection setup. Reading it is the main cost when thousands of agents
 * connect together.
 */
const certificates = new WeakMap<Socket, X509Certificate | undefined>();

export function certificateOf(socket: Socket): X509Certificate | undefined {
  if (socket instanceof RelayedSocket) return socket.certificate;
  if (!(socket instanceof TLSSocket)) return undefined;
  if (!certificates.has(socket)) certificates.set(socket, socket.getPeerX509Certificate());
  return certificates.get(socket);
}

/** Drops the cached certificate. A connection lasts for weeks, and needs it again only for a renewal. */
export const forgetCertificate = (socket: Socket): boolean => certificates.delete(socket);
