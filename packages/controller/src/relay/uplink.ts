import { EventEmitter } from 'node:events';
import { type Connection, Dialer } from '@rolecall/agent/dialer';
import type { Logger } from 'pino';
import { WebSocket } from 'ws';
import { CLOSE } from '../agents/hub/close-code.ts';
import { dropWhenSilent } from '../agents/relays/drop-when-silent.ts';
import { RELAY_BEAT_MS, RELAY_REVISION, RelayUpdate } from '../agents/relays/messages.ts';
import { Multiplexer, SOCKET_OPTIONS } from '../agents/relays/multiplexer.ts';
import { controllerVersion } from '../release.ts';
import { type RelaySettings, tlsOptionsOf } from './settings.ts';

const HANDSHAKE_TIMEOUT_MS = 10_000;
/** Relays are few and each serves many hosts, so they retry much sooner than agents do. */
const SPREAD_MS = 500;
const MAX_RETRY_MS = 3_000;

interface Events {
  connected: [];
  /** The controller has revoked or replaced this relay. */
  rejected: [];
  /** The certificate or the list of controllers has changed. */
  settings: [RelaySettings];
}

/** A relay's connection to the leading controller. */
export class Uplink extends EventEmitter<Events> {
  readonly #dialer: Dialer;
  readonly #log: Logger;
  #settings: RelaySettings;
  #multiplexer: Multiplexer | undefined;

  constructor(settings: RelaySettings, log: Logger) {
    super();
    // Every request that arrives during an outage waits for `connected`.
    this.setMaxListeners(0);
    this.#settings = settings;
    this.#log = log;
    const options = { ...SOCKET_OPTIONS, handshakeTimeout: HANDSHAKE_TIMEOUT_MS };
    this.#dialer = new Dialer({
      addresses: { candidates: () => this.#settings.controllers, isCluster: true },
      log: (level, message, fields) => log[level === 'warning' ? 'warn' : level](fields ?? {}, message),
      maxDelayMs: () => MAX_RETRY_MS,
      open: (url) => new WebSocket(`${url}/relay`, { ...tlsOptionsOf(this.#settings), ...options }),
      onOpen: (connection) => this.#begin(connection),
      onClose: (code, reason) => {
        this.#multiplexer = undefined;
        log.warn({ code, reason }, 'disconnected from the controller');
        if (code === CLOSE.notAllowed) this.emit('rejected');
      },
    });
    this.#dialer.spreadMs = SPREAD_MS;
  }

  /** Undefined while the relay is disconnected. */
  get multiplexer(): Multiplexer | undefined {
    return this.#multiplexer;
  }

  start(): void {
    this.#dialer.start();
  }

  stop(): Promise<void> {
    return this.#dialer.stop('relay stopping');
  }

  #begin({ socket, url }: Connection): void {
    let standbys: string | undefined;
    const multiplexer = new Multiplexer(socket, {
      onError: (err) => this.#log.error({ err }, 'dropping the connection to the controller'),
      onControl: (text) => {
        const update = RelayUpdate.parse(JSON.parse(text));
        this.#remember(update);
        if (standbys !== update.standbys.join()) this.#dialer.accepted(update.standbys);
        standbys = update.standbys.join();
        if (this.#multiplexer === multiplexer) return;
        this.#multiplexer = multiplexer;
        this.#log.info({ controller: url }, 'connected to the controller');
        this.emit('connected');
      },
    });
    const beat = JSON.stringify({ revision: RELAY_REVISION, version: controllerVersion() });
    const timer = setInterval(() => socket.send(beat), RELAY_BEAT_MS);
    socket.once('close', () => clearInterval(timer)).send(beat);
    dropWhenSilent(socket);
  }

  #remember({ addresses, certificate = this.#settings.certificate }: RelayUpdate): void {
    const controllers = addresses.length > 0 ? addresses : this.#settings.controllers;
    if (certificate === this.#settings.certificate && controllers.join() === this.#settings.controllers.join()) return;
    this.#settings = { ...this.#settings, controllers, certificate };
    this.emit('settings', this.#settings);
  }
}
