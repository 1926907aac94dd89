import type { IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { type FromAgentOf, type HostId, MAX_FRAME_BYTES } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { WebSocketServer } from 'ws';
import { renew } from '../agents/enroll/renew.ts';
import type { Parts } from '../api/parts.ts';
import { plainAddress } from './http/plain-address.ts';
import { refuseUpgrade } from './http/refuse-upgrade.ts';
import { certificateOf, forgetCertificate, identifyPeerHost } from './peer.ts';

/** Maximum number of fragments per message. Small messages have no reason to use many. */
const MAX_FRAGMENTS = 16;

/** Returns the websocket upgrade handler for `/agent`. The peer is authenticated before any of its data is parsed. */
export function acceptAgents(parts: Parts): (request: IncomingMessage, socket: Duplex, head: Buffer) => void {
  const server = new WebSocketServer({
    noServer: true,
    maxPayload: MAX_FRAME_BYTES,
    maxFragments: MAX_FRAGMENTS,
    perMessageDeflate: false,
    clientTracking: false,
  } as ConstructorParameters<typeof WebSocketServer>[0]);
  const accept = async (request: IncomingMessage, socket: Duplex, head: Buffer): Promise<void> => {
    const tls = socket as Socket;
    if (request.url !== '/agent') return refuseUpgrade(socket, 404, 'not found');
    if (!parts.hub.hasRoom) return refuseUpgrade(socket, 503, 'too many agents are connecting; try again later');
    const peer = await identifyPeerHost(parts, tls);
    const certificate = certificateOf(tls);
    if (!peer.ok || certificate === undefined)
      return refuseUpgrade(socket, 403, peer.ok ? 'no certificate' : peer.reason);
    const notAfter = certificate.validToDate.getTime();
    forgetCertificate(tls);
    server.handleUpgrade(request, socket, head, (websocket) => {
      parts.hub.accept(websocket, {
        host: peer.host,
        address: plainAddress(tls.remoteAddress ?? ''),
        notAfter,
        renew: (renewal) => renewOn(parts, tls, peer.hostId, renewal),
      });
    });
  };
  return (request, socket, head) => {
    // The client may hang up while its certificate is being looked up.
    socket.on('error', () => {});
    accept(request, socket, head).catch((err: unknown) => {
      parts.log.error({ err }, 'could not accept an agent');
      refuseUpgrade(socket, 503, 'the controller could not check the certificate; try again later');
    });
  };
}

async function renewOn(parts: Parts, socket: Socket, hostId: HostId, renewal: FromAgentOf<'renew'>): Promise<string> {
  const inUse = certificateOf(socket);
  forgetCertificate(socket);
  if (inUse === undefined) throw new ControllerError('bad_renewal', 'the connection was closed');
  return renew(parts, hostId, inUse, renewal);
}
