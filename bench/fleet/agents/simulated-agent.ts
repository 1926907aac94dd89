import { randomUUID } from 'node:crypto';
import { createSecureContext, type SecureContext } from 'node:tls';
import type { Facts, FromAgent, JsonObject, PackageList, Report, Sha256, ToAgent, ToAgentOf } from '@rolecall/protocol';
import { REVISION } from '@rolecall/protocol/limits';
import { FOREIGN_SOURCES } from '@rolecall/protocol/source-markers';
import { WebSocket } from 'ws';
import { type Connection, Dialer } from '../../../packages/agent/src/connection/link/dialer.ts';
import { Heartbeat } from '../../../packages/agent/src/connection/link/heartbeat.ts';
import { KnownAddresses } from '../../../packages/agent/src/connection/link/known-addresses.ts';
import { hashFacts, hashOf } from '../../../packages/agent/src/facts/hash.ts';
import { detailsOf } from '../../../test/browser/ordinary-host/details.ts';
import { factsOf } from '../../../test/browser/ordinary-host/facts.ts';
import { packagesOf } from '../../../test/browser/ordinary-host/packages.ts';
import { addressOf, type Identity } from '../identity.ts';
import { answerTo } from './answer-to.ts';
import { Catalogs } from './catalogs.ts';
import type { Gate } from './gate.ts';
import { count, type Stats } from './stats.ts';
import { SimulatedWork } from './work.ts';

const HANDSHAKE_WITHIN_MS = 10_000;
const WELCOME_WITHIN_MS = 10_000;
/** One in this many agents stays connected but ignores live queries, to simulate a hung host. */
const HANG_EVERY = 100;

/** Cached, because many hosts have the same packages. */
const hashes = new WeakMap<PackageList, Sha256>();

/** State shared by all agents in the process. */
export interface Shared {
  readonly port: number;
  /** The controller's CA certificate, in PEM. */
  readonly ca: string;
  readonly stats: Stats;
  readonly factsOnly?: boolean;
  /** Each address has its own gate, so that attempts on a dead controller do not hold up the others. */
  readonly gateFor: (url: string) => Gate;
}

/** An agent without a host. It connects, reconnects and reports like a real one. */
export class SimulatedAgent {
  readonly #identity: Identity;
  readonly #shared: Shared;
  /** A new journal epoch on every start, because these agents persist nothing. */
  readonly #epoch = randomUUID();
  readonly #factsHash: string;
  readonly #work: SimulatedWork;
  readonly #unacknowledged: { readonly seq: number; readonly body: Report }[] = [];
  #context: SecureContext | undefined;
  #socket: WebSocket | undefined;
  #heartbeat: Heartbeat | undefined;
  #welcomeTimer: NodeJS.Timeout | undefined;
  #onWelcome = (): void => {};
  #seq = 0;
  /** Whether it was ever welcomed on the current socket. */
  #isConnected = false;
  readonly #addresses: KnownAddresses;
  readonly #dialer: Dialer;

  constructor(identity: Identity, shared: Shared) {
    this.#identity = identity;
    this.#shared = shared;
    this.#factsHash = hashFacts(this.#facts());
    this.#addresses = new KnownAddresses({ controller: identity.relay ?? `https://127.0.0.1:${shared.port}` });
    this.#dialer = new Dialer({
      addresses: this.#addresses,
      log: (level, message) => level !== 'debug' && count(shared.stats.failed, message),
      acquireSlot: (url) => new Promise((resolve) => shared.gateFor(url).enter(resolve)),
      open: (url) => this.#open(url),
      onOpen: (connection) => this.#begin(connection),
      onClose: (code, reason) => this.#ended(`${code} ${reason}`.trim()),
    });
    const catalogs = new Catalogs({ stats: shared.stats, addresses: this.#addresses, tls: () => this.#tls() });
    this.#work = new SimulatedWork(catalogs, {
      send: (message) => this.#send(message),
      report: (body) => this.#report(body),
      onJob: (job) => count(shared.stats.jobs, job),
    });
  }

  /** `onWelcome` is called for each session. */
  connect(onWelcome: () => void): void {
    this.#onWelcome = onWelcome;
    this.#dialer.start();
  }

  #open(url: string): WebSocket {
    const options = { perMessageDeflate: false, handshakeTimeout: HANDSHAKE_WITHIN_MS, ...this.#tls() };
    return new WebSocket(`${url}/agent`, options as ConstructorParameters<typeof WebSocket>[2]);
  }

  #begin({ socket, url }: Connection): void {
    this.#socket = socket;
    socket.on('message', (data) => {
      this.#heartbeat?.heard();
      const message = JSON.parse(String(data)) as ToAgent;
      if (message.type === 'welcome') {
        clearTimeout(this.#welcomeTimer);
        this.#onWelcome();
        this.#welcomed(message);
      } else if (message.type !== 'addresses') return this.#handle(message);
      this.#addresses.connected(url, message.addresses, message.standbys);
      this.#dialer.accepted(message.standbys ?? []);
    });
    socket.on('ping', () => this.#heartbeat?.heard());
    socket.on('pong', () => this.#heartbeat?.heard());
    socket.on('close', () => clearTimeout(this.#welcomeTimer));
    this.#hello();
  }

  #ended(reason: string): void {
    if (this.#isConnected) count(this.#shared.stats.ended, reason);
    this.#isConnected = false;
    this.#socket = undefined;
    this.#endSession();
  }

  #endSession(): void {
    if (this.#heartbeat !== undefined) this.#shared.stats.linked--;
    this.#heartbeat?.stop();
    this.#heartbeat = undefined;
  }

  #hello(): void {
    this.#welcomeTimer = setTimeout(() => this.#socket?.terminate(), WELCOME_WITHIN_MS);
    const firstUnacknowledged = this.#unacknowledged[0]?.seq ?? this.#seq + 1;
    this.#send({
      type: 'hello',
      revision: REVISION,
      agent: '0.1.0',
      boot: `boot-${this.#identity.index}`,
      epoch: this.#epoch,
      lastSeq: this.#seq,
      firstUnacknowledged,
      factsHash: this.#factsHash as FromAgentHash,
      term: 0,
      active: [...this.#work.active],
    });
  }

  #welcomed(welcome: ToAgentOf<'welcome'>): void {
    const { stats } = this.#shared;
    this.#isConnected = true;
    stats.linked++;
    stats.welcomes.push(Date.now());
    this.#dialer.spreadMs = welcome.spreadMs;
    this.#acknowledged(welcome.acknowledged);
    this.#heartbeat = new Heartbeat(welcome.heartbeatMs, {
      beat: () => {
        this.#send({ type: 'beat' });
        this.#socket?.ping();
      },
      silent: () => {
        count(stats.failed, 'no heartbeat from the controller');
        this.#socket?.terminate();
      },
    });
    for (const { seq, body } of this.#unacknowledged) this.#send({ type: 'report', seq, body });
    if (welcome.factsHash !== this.#factsHash) this.#sendFacts();
    if (!this.#shared.factsOnly) this.#sendPackagesAndDetails(welcome);
  }

  #sendPackagesAndDetails({ packagesHash, detailsHash, sourcesHash }: ToAgentOf<'welcome'>): void {
    const packages = packagesOf(this.#identity.index);
    const hash = hashes.get(packages) ?? hashOf(packages);
    hashes.set(packages, hash);
    if (packagesHash !== hash) this.#send({ type: 'packages', hash, packages });
    if (sourcesHash !== undefined && sourcesHash !== hash) {
      const sources = Object.entries(packages).map(([name, version]) => ({
        name,
        versions: [version],
        binaries: [name],
      }));
      sources.push({ name: FOREIGN_SOURCES, versions: ['0'], binaries: [] });
      this.#send({ type: 'sources', hash, sources });
    }
    const details = detailsOf(this.#identity.index) as JsonObject;
    const currentHash = hashOf(details);
    if (detailsHash !== currentHash) this.#send({ type: 'details', hash: currentHash, details });
  }

  #handle(message: Exclude<ToAgent, { readonly type: 'welcome' }>): void {
    switch (message.type) {
      case 'acknowledge':
        this.#acknowledged(message.seq);
        break;
      case 'question':
        if (this.#identity.index % HANG_EVERY === 7 && message.asks.some(({ ask }) => ask === 'unit')) break;
        this.#send({ type: 'answers', id: message.id, answers: message.asks.map(answerTo) });
        break;
      case 'gather':
        this.#sendFacts();
        break;
      case 'restart':
        this.#endSession();
        this.#hello();
        break;
      case 'goAway':
        this.#dialer.expectClose(message.spreadMs);
        this.#socket?.close(1000, 'shutting down');
        break;
      default:
        this.#work.take(message);
    }
  }

  #acknowledged(seq: number): void {
    while ((this.#unacknowledged[0]?.seq ?? Number.POSITIVE_INFINITY) <= seq) this.#unacknowledged.shift();
  }

  #report(body: Report): void {
    const report = { seq: ++this.#seq, body };
    this.#unacknowledged.push(report);
    this.#send({ type: 'report', ...report });
  }

  #sendFacts(): void {
    this.#send({ type: 'facts', hash: this.#factsHash as FromAgentHash, facts: this.#facts() });
  }

  #send(message: FromAgent): void {
    // Before the welcome, a report would overtake the unacknowledged reports.
    if (this.#heartbeat === undefined && message.type !== 'hello') return;
    if (this.#socket?.readyState === WebSocket.OPEN) this.#socket.send(JSON.stringify(message));
  }

  /** Regenerated on each call, because holding the facts of 10,000 hosts in one process would take too much memory. */
  #facts(): Facts {
    return factsOf(this.#identity.host, this.#identity.index);
  }

  #tls(): { readonly secureContext: SecureContext; readonly localAddress: string } {
    const { key, certificate, index } = this.#identity;
    this.#context ??= createSecureContext({ key, cert: certificate, ca: this.#shared.ca, minVersion: 'TLSv1.3' });
    return { secureContext: this.#context, localAddress: addressOf(index) };
  }
}

type FromAgentHash = Extract<FromAgent, { readonly type: 'facts' }>['hash'];
