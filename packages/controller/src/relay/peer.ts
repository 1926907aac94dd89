import type { Socket } from 'node:net';
import type { TLSSocket } from 'node:tls';
import type { RelayPeer } from '../agents/relays/messages.ts';
import { plainAddress } from '../server/http/plain-address.ts';
import { certificateOf, forgetCertificate } from '../server/peer.ts';

/** Describes a client for the controller, which decides whether its certificate is still valid. */
export function peerOf(socket: Socket): RelayPeer {
  const certificate = (socket as TLSSocket).authorized ? certificateOf(socket)?.raw.toString('base64') : undefined;
  forgetCertificate(socket);
  return { address: plainAddress(socket.remoteAddress ?? ''), certificate };
}
