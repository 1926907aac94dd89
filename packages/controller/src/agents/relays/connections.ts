import type { X509Certificate } from 'node:crypto';
import type { Logger } from 'pino';
import type { WebSocket } from 'ws';
import type { HostCa } from '../../pki/ca/host-ca.ts';
import type { StoredRelay } from '../../store/hosts/relays.ts';
import { currentAddresses } from '../hub/addresses.ts';
import { CLOSE } from '../hub/close-code.ts';
import type { HubOptions } from '../hub/options.ts';
import type { Channel } from './channel.ts';
import { dropWhenSilent } from './drop-when-silent.ts';
import { ChannelRequest, RelayBeat, type RelayUpdate } from './messages.ts';
import { Multiplexer } from './multiplexer.ts';

interface Parts extends Pick<HubOptions, 'addresses' | 'ownAddresses'> {
  readonly hostCa: HostCa;
  readonly log: Logger;
}

interface Connection {
  readonly relay: StoredRelay;
  readonly socket: WebSocket;
  readonly multiplexer: Multiplexer;
  /** Undefined until the first heartbeat. */
  version?: string;
}

/** The controller's connections to relays. */
export class RelayConnections {
  readonly #parts: Parts;
  readonly #open = new Set<Connection>();
  /** Keys that were revoked or replaced, in case a connection was being authenticated at that moment. */
  readonly #droppedPins = new Set<string | null>();
  #isClosed = false;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** The URLs of all controllers. */
  get addresses(): readonly string[] {
    return currentAddresses(this.#parts).addresses;
  }

  /** Returns the release that a relay runs, or undefined if it is offline. */
  versionOf(name: string): string | undefined {
    return this.#connectionsOf(name)[0]?.version;
  }

  /** Takes ownership of an authenticated relay's socket. */
  accept(
    socket: WebSocket,
    relay: StoredRelay,
    certificate: X509Certificate,
    onChannel: (channel: Channel, request: ChannelRequest) => void,
  ): void {
    const log = this.#parts.log.child({ relay: relay.name });
    const onError = (err: unknown): void => log.warn({ err }, 'relay connection failed');
    const renew = this.#renewerFor(relay, certificate);
    const multiplexer = new Multiplexer(socket, {
      onError,
      onChannel: (channel, request) => {
        if (connection.version === undefined) throw new RangeError('a channel was opened before the first heartbeat');
        onChannel(channel, ChannelRequest.parse(JSON.parse(request)));
      },
      onControl: (text) => {
        if (connection.version === undefined) {
          log.info('relay connected');
          for (const other of this.#connectionsOf(relay.name)) if (other !== connection) terminate(other);
        }
        connection.version = RelayBeat.parse(JSON.parse(text)).version;
        renew().then(
          (renewed) => socket.send(JSON.stringify({ ...currentAddresses(this.#parts), ...renewed })),
          onError,
        );
      },
    });
    const connection: Connection = { relay, socket, multiplexer };
    this.#open.add(connection);
    dropWhenSilent(socket);
    socket.on('error', onError).once('close', () => {
      this.#open.delete(connection);
      log.info('relay disconnected');
    });
    if (this.#isClosed || this.#droppedPins.has(relay.pin)) terminate(connection);
  }

  /** Disconnects a relay whose key is no longer valid, and with it all of its hosts. */
  drop({ name, pin }: StoredRelay, reason: string): void {
    this.#droppedPins.add(pin);
    for (const { socket, multiplexer } of this.#connectionsOf(name)) {
      socket.close(CLOSE.notAllowed, reason);
      multiplexer.closeChannels();
    }
  }

  [Symbol.dispose](): void {
    this.#isClosed = true;
    for (const connection of this.#open) terminate(connection);
  }

  #connectionsOf(name: string): readonly Connection[] {
    return [...this.#open].filter(({ relay }) => relay.name === name);
  }

  /** Renews at half of the lifetime. The key stays the same, because enrollment commands pin it. */
  #renewerFor(relay: StoredRelay, certificate: X509Certificate): () => Promise<Pick<RelayUpdate, 'certificate'>> {
    const halfLifeMs = (certificate.validToDate.getTime() - certificate.validFromDate.getTime()) / 2;
    let due = certificate.validFromDate.getTime() + halfLifeMs;
    return async () => {
      if (Date.now() < due) return {};
      due = Date.now() + halfLifeMs;
      return { certificate: (await this.#parts.hostCa.issueForRelay(relay, certificate.publicKey)).pem };
    };
  }
}

function terminate({ socket, multiplexer }: Connection): void {
  socket.terminate();
  multiplexer.closeChannels();
}
