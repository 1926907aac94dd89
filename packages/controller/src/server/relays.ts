import { createServer, type IncomingMessage, type RequestListener, type ServerResponse } from 'node:http';
import type { Duplex } from 'node:stream';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { WebSocketServer } from 'ws';
import { renew } from '../agents/enroll/renew.ts';
import { CLOSE } from '../agents/hub/close-code.ts';
import type { Channel } from '../agents/relays/channel.ts';
import { identifyRelay, joinRelay } from '../agents/relays/credentials.ts';
import type { ChannelRequest } from '../agents/relays/messages.ts';
import { SOCKET_OPTIONS } from '../agents/relays/multiplexer.ts';
import type { Parts } from '../api/parts.ts';
import { refuseUpgrade } from './http/refuse-upgrade.ts';
import { ANONYMOUS_BODY, readJson, sendError, sendJson } from './http/respond.ts';
import { certificateOf, identifyHost } from './peer.ts';
import { parseCertificate, RelayedSocket } from './relayed-socket.ts';

/** The requests that hosts make. A relay gives its network no access to the API or the web console. */
const HOST_REQUESTS =
  /^((GET|HEAD) \/blobs|\w+ \/(join|joined|enroll|certificate|service-certificate|certificate-renewal|certificate-notes|applied-catalogs|kept))(\/|$)/;
/** Longer than any wait for a download slot that a host would sit through. */
const IDLE_MS = 600_000;

/** `POST /relay`: a new relay exchanges its token for a certificate. */
export const relayRoutes = {
  POST: async (parts: Parts, request: IncomingMessage, response: ServerResponse): Promise<void> =>
    sendJson(response, 200, await joinRelay(parts, await readJson(request, ANONYMOUS_BODY))),
};

/** Returns the websocket upgrade handler for `/relay`. `listener` serves the requests that relays forward. */
export function acceptRelays(
  parts: Parts,
  listener: RequestListener,
): (request: IncomingMessage, socket: Duplex, head: Buffer) => Promise<void> {
  const websockets = new WebSocketServer({ noServer: true, clientTracking: false, ...SOCKET_OPTIONS });
  const http = createServer((request, response) => {
    if (HOST_REQUESTS.test(`${request.method} ${request.url}`)) listener(request, response);
    else sendError(response, { code: 'not_found', message: 'this is a relay, which serves only hosts' });
  }).setTimeout(IDLE_MS);
  const onChannel = (relay: string) => (channel: Channel, request: ChannelRequest) => {
    if (request.kind === 'http') return void http.emit('connection', new RelayedSocket(channel, relay, request));
    acceptAgent(parts, relay, channel, request).catch((err: unknown) => {
      parts.log.error({ err, relay }, 'could not authenticate an agent');
      channel.terminate();
    });
  };
  return async (request, socket, head) => {
    socket.on('error', () => {});
    const certificate = certificateOf(request.socket);
    if (certificate === undefined) return refuseUpgrade(socket, 403, 'no certificate was presented');
    try {
      const relay = await identifyRelay(parts, certificate);
      websockets.handleUpgrade(request, socket, head, (websocket) =>
        parts.relays.accept(websocket, relay, certificate, onChannel(relay.name)),
      );
    } catch (err) {
      if (err instanceof ControllerError && err.code === 'not_allowed') return refuseUpgrade(socket, 403, err.message);
      parts.log.error({ err }, 'could not authenticate a relay');
      refuseUpgrade(socket, 503, 'internal controller error');
    }
  };
}

async function acceptAgent(
  parts: Parts,
  relay: string,
  channel: Channel,
  { address, certificate: encoded = '', hello }: Extract<ChannelRequest, { kind: 'agent' }>,
): Promise<void> {
  if (!parts.hub.hasRoom) return channel.terminate();
  const certificate = parseCertificate(encoded);
  const peer = await identifyHost(parts, certificate, relay);
  if (!peer.ok) return channel.close(CLOSE.notAllowed, peer.reason);
  if (!channel.isOpen || !parts.hub.hasRoom) return channel.terminate();
  channel.on('ping', (payload: Buffer) => channel.pong(payload));
  parts.hub.accept(channel, {
    host: peer.host,
    address,
    relay,
    notAfter: certificate.validToDate.getTime(),
    // Parse it again, because a parsed certificate takes several kilobytes for as long as the host is connected.
    renew: (renewal) => renew(parts, peer.hostId, parseCertificate(encoded), renewal),
  });
  channel.emit('message', Buffer.from(hello), false);
}
