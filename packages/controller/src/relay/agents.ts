import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import { MAX_FRAME_BYTES } from '@rolecall/protocol/limits';
import type { Logger } from 'pino';
import { WebSocketServer } from 'ws';
import { type Pace, paceFor } from '../agents/hub/pace.ts';
import { refuseUpgrade } from '../server/http/refuse-upgrade.ts';
import { peerOf } from './peer.ts';
import { type AgentHooks, RelayedAgent } from './relayed-agent.ts';
import type { Uplink } from './uplink.ts';

/** How many agents may be waiting for the controller's `welcome` at a time. */
const MAX_ATTACHING = 96;
/** An agent that is slow or was turned away keeps its slot for this long, which also paces its retries. */
const SLOT_MS = 2_000;
const TICK_MS = 5_000;

/** The agents that are connected to a relay. Attaches them to the controller as fast as it welcomes them. */
export class RelayedAgents implements AgentHooks {
  readonly url: string;
  readonly #uplink: Uplink;
  readonly #log: Logger;
  readonly #all = new Set<RelayedAgent>();
  readonly #queue = new Set<RelayedAgent>();
  readonly #slots = new Map<RelayedAgent, NodeJS.Timeout>();
  readonly #timer: NodeJS.Timeout;
  readonly #server = new WebSocketServer({
    noServer: true,
    maxPayload: MAX_FRAME_BYTES,
    perMessageDeflate: false,
    clientTracking: false,
    autoPong: false,
  });

  constructor(url: string, uplink: Uplink, log: Logger) {
    this.url = url;
    this.#uplink = uplink;
    this.#log = log;
    uplink.on('connected', () => this.#attachNext()).on('rejected', () => this.#disconnectAll());
    this.#timer = setInterval(() => {
      for (const agent of this.#all) agent.tick(TICK_MS);
    }, TICK_MS);
  }

  readonly upgrade = (request: IncomingMessage, socket: Duplex, head: Buffer): void => {
    const peer = peerOf(request.socket);
    if (request.url !== '/agent') refuseUpgrade(socket, 404, 'not found');
    else if (peer.certificate === undefined)
      refuseUpgrade(socket, 403, 'the certificate is missing, expired or from another controller');
    else if (this.#uplink.multiplexer === undefined)
      refuseUpgrade(socket, 503, 'the relay cannot reach the controller');
    else {
      this.#server.handleUpgrade(request, socket, head, (websocket) => {
        const agent = new RelayedAgent(websocket, peer, this);
        this.#all.add(agent);
        websocket.on('error', (err) => this.#log.warn({ err, address: peer.address }, 'agent connection failed'));
        websocket.once('close', () => {
          this.#all.delete(agent);
          this.#queue.delete(agent);
          this.#release(agent);
        });
      });
    }
  };

  pace(): Pace {
    return paceFor(this.#all.size);
  }

  enqueue(agent: RelayedAgent): void {
    this.#queue.add(agent);
    this.#attachNext();
  }

  restarted(agent: RelayedAgent): void {
    const { multiplexer } = this.#uplink;
    if (multiplexer !== undefined && this.#slots.has(agent)) agent.attach(multiplexer);
    else this.enqueue(agent);
  }

  welcomed(agent: RelayedAgent): void {
    this.#release(agent);
  }

  close(): void {
    clearInterval(this.#timer);
    this.#disconnectAll();
  }

  #disconnectAll(): void {
    for (const agent of this.#all) agent.terminate();
  }

  #release(agent: RelayedAgent): void {
    clearTimeout(this.#slots.get(agent));
    if (this.#slots.delete(agent)) this.#attachNext();
  }

  #attachNext(): void {
    const { multiplexer } = this.#uplink;
    for (const agent of this.#queue) {
      if (multiplexer === undefined || this.#slots.size >= MAX_ATTACHING) return;
      if (this.#slots.has(agent)) continue;
      this.#queue.delete(agent);
      this.#slots.set(
        agent,
        setTimeout(() => this.#release(agent), SLOT_MS),
      );
      agent.attach(multiplexer);
    }
  }
}
