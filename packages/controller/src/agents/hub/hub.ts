import type { FromAgentOf, HostName, Sha256 } from '@rolecall/protocol';
import { cloneProblem } from '@rolecall/protocol/clone-text';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { RawData } from 'ws';
import type { Hub, HubListener } from '../../contract/hub.ts';
import { whyOffline } from '../../contract/why-offline.ts';
import { HOST_DAYS } from '../../pki/ca/issue.ts';
import { Intake } from '../../store/core/intake.ts';
import { listClones } from '../../store/hosts/clones.ts';
import { countSeen } from '../../store/hosts/hosts.ts';
import { sendAddresses, welcomeAddresses } from './addresses.ts';
import { Admissions } from './admissions.ts';
import { applyFor } from './agent-compatibility.ts';
import type { AgentSocket } from './agent-socket.ts';
import { Clones } from './clones.ts';
import { CLOSE } from './close-code.ts';
import { disconnectWrites, waitUntilClosed, withinGrace } from './disconnect.ts';
import { greet, negotiateRevision } from './greet.ts';
import { type Exchange, HostRequests } from './host-requests.ts';
import { Link } from './link.ts';
import { LinkMap } from './link-map.ts';
import { MIN_REVISION } from './min-revision.ts';
import { type Arrival, HELLO_WITHIN_MS, type HubOptions, MAX_HANDSHAKES } from './options.ts';
import { paceFor } from './pace.ts';
import { decodeAgentMessage, Receiver } from './receiver.ts';
import { Refusal } from './refusal.ts';
import { Refusals } from './refusals.ts';
import { Reports } from './reports.ts';
import { Requests } from './requests.ts';
import { createThrottle } from './throttle.ts';
import { watchLinks } from './watch.ts';

/** Manages the connections to all agents. Everything that they send is validated and stored through here. */
export class AgentHub implements Hub {
  readonly #options: HubOptions;
  /** Connections that are eligible for work. */
  readonly #links = new LinkMap();
  readonly countVia = this.#links.countVia;
  /** All open connections. */
  readonly #open = new Set<Link>();
  /** Connections that have not completed the handshake. */
  readonly #handshakes = new Set<Link>();
  readonly #listeners = new Set<HubListener>();
  readonly #requests = new Requests();
  readonly #hostRequests: HostRequests;
  readonly #admissions: Admissions;
  readonly #clones: Clones;
  readonly #intake: Intake<Link>;
  readonly #receiver: Receiver;
  readonly #reports: Reports;
  readonly #stopWatching: () => void;
  readonly #refuse: Refusals['refuse'];
  /** Number of hosts that may reconnect directly: those seen within one certificate lifetime. */
  readonly #expected: number;
  #closing = false;

  private constructor(options: HubOptions, expected: number) {
    this.#options = options;
    this.#expected = expected;
    const { refuse, notStored } = new Refusals(options);
    this.#refuse = refuse;
    this.#intake = new Intake(options.database, { refused: refuse, failed: notStored });
    this.#reports = new Reports(options.database, this.#listeners);
    this.#receiver = new Receiver({
      database: options.database,
      intake: this.#intake,
      requests: this.#requests,
      reports: this.#reports,
      tell: (link, callback) => this.#notify(link, callback),
      refuse,
    });
    this.#hostRequests = new HostRequests(this.#requests, options);
    this.#admissions = new Admissions(options.cloneProbeMs);
    // Make the remaining agent reconnect, so that both sides resend whatever the other has missed.
    this.#clones = new Clones(options, (host) => this.#admissions.links.get(host)?.close(CLOSE.goingAway, 'reconnect'));
    this.#stopWatching = watchLinks(() => [...this.#open].filter((link) => !this.#handshakes.has(link)));
  }

  static async open(options: HubOptions): Promise<AgentHub> {
    const clones = await listClones(options.database);
    const hub = new AgentHub(options, await countSeen(options.database, Date.now() - HOST_DAYS * 86_400_000));
    hub.#clones.restore(clones);
    return hub;
  }

  /** Whether another agent can be accepted. */
  get hasRoom(): boolean {
    return !this.#closing && this.#handshakes.size < MAX_HANDSHAKES;
  }

  get linkedCount(): number {
    return this.#links.size;
  }

  linkedHosts(): readonly HostName[] {
    return [...this.#links.keys()];
  }

  readonly isLinked = (host: HostName): boolean => this.#linkOf(host) !== undefined;

  revisionOf(host: HostName): number | undefined {
    return this.#linkOf(host)?.revision;
  }

  readonly clonesOf = (host: HostName): readonly string[] | undefined => this.#clones.addressesOf(host);

  readonly isDiskFull = (host: HostName): boolean => this.#linkOf(host)?.isDiskFull === true;

  listen(listener: HubListener): void {
    this.#listeners.add(listener);
  }

  send(host: HostName, message: Parameters<Hub['send']>[1]): boolean {
    // A command that started before a clone was detected needs its acknowledgements in order to end.
    const link = message.type === 'outputRead' ? this.#admissions.links.get(host) : this.#linkOf(host);
    if (link === undefined || !link.isOpen || link.revision < (MIN_REVISION[message.type] ?? 1)) return false;
    link.send(message.type === 'apply' ? applyFor(link, message) : message);
    return true;
  }

  async preload(host: HostName, catalog: Sha256): Promise<void> {
    const link = this.#linkOf(host);
    if (link !== undefined) await this.#hostRequests.give(link, catalog);
  }

  readonly question: Hub['question'] = async (host, asks, sealed, withinMs) =>
    asks.length === 0 ? [] : this.#hostRequests.question(this.#requireLink(host), asks, sealed, withinMs);

  readonly plan: Hub['plan'] = async (host, request) => this.#hostRequests.plan(this.#requireLink(host), request);

  readonly exchange = (host: HostName, sent: Exchange) => this.#hostRequests.exchange(this.#requireLink(host), sent);

  /** Takes ownership of a socket. The first message must be `hello`. */
  accept(socket: AgentSocket, arrival: Arrival): void {
    const { host } = arrival;
    const link = new Link(arrival, socket, () => this.#unlinked(link));
    const helloTimeoutMs = this.#options.helloMs ?? HELLO_WITHIN_MS;
    const helloTimer = setTimeout(() => {
      // Let a `hello` that arrived during an event-loop stall be read first.
      setImmediate(() => link.epoch === undefined && link.close(CLOSE.tooLate, 'timed out waiting for hello'));
    }, helloTimeoutMs);
    this.#open.add(link);
    this.#handshakes.add(link);
    socket.on('error', (error) => this.#options.log.warn({ err: error, host }, 'agent connection failed'));
    socket.on('close', () => {
      clearTimeout(helloTimer);
      this.#open.delete(link);
      this.#unlinked(link);
    });
    const throttle = createThrottle(socket);
    socket.on('message', (data, isBinary) => {
      if (!link.isOpen) return;
      throttle(data);
      try {
        if (this.#receive(link, data, isBinary)) clearTimeout(helloTimer);
      } catch (error) {
        this.#refuse(link, error);
      }
    });
  }

  /** Sends the current addresses to all agents. Older agents get them when they next connect. */
  readonly announceAddresses = (): void => sendAddresses(this.#options, this.#links.values());

  /** Closes all of a host's connections immediately. */
  drop(host: HostName, reason: string): void {
    this.#clones.forget(host);
    const candidates = new Set([this.#links.get(host), this.#admissions.links.get(host), ...this.#handshakes]);
    for (const link of candidates) if (link?.host === host) link.close(CLOSE.notAllowed, reason);
  }

  /** Stores pending messages, tells all agents to disconnect, and waits until they have. */
  async close(): Promise<void> {
    this.#closing = true;
    this.#stopWatching();
    this.#clones.close();
    await withinGrace(this.#intake.flush());
    const { spreadMs } = this.#pace();
    for (const link of this.#open) {
      if (this.#links.get(link.host) === link) link.send({ type: 'goAway', spreadMs });
      else link.close(CLOSE.goingAway, 'the controller is shutting down');
    }
    await waitUntilClosed(this.#open);
    await this.#intake.flush();
  }

  /** Handles one frame. Returns true if it was `hello`. */
  #receive(link: Link, data: RawData, isBinary: boolean): boolean {
    const isGreeted = link.epoch !== undefined;
    if (isBinary && isGreeted) {
      this.#receiver.receiveOutput(link, data);
      return false;
    }
    const message = isBinary ? undefined : decodeAgentMessage(data);
    if (message === undefined || (message.type === 'hello') === isGreeted) {
      throw new Refusal(CLOSE.notUnderstood, `malformed: unexpected ${message?.type ?? 'output'} message`);
    }
    if (message.type === 'hello') this.#greet(link, message);
    // A renewal would lock out the other machine, which may be the original.
    else if (message.type !== 'renew' || !this.clonesOf(link.host)) this.#receiver.receive(link, message);
    return !isGreeted;
  }

  #greet(link: Link, hello: FromAgentOf<'hello'>): void {
    link.revision = negotiateRevision(hello.revision);
    link.epoch = hello.epoch;
    link.resumed = new Set(hello.active);
    const handlers = {
      admit: (previous: Link | undefined) => this.#welcome(link, hello, previous),
      conflict: (rival: Link) => this.#refuseClone(link, rival),
    };
    this.#admissions.request(link, handlers).catch((error: unknown) => this.#refuse(link, error));
  }

  /** Rejects the newcomer, whose retries show that it still exists. The rival stays connected but gets no work. */
  #refuseClone(link: Link, rival: Link): void {
    const addresses = [rival.address, link.address] as const;
    this.#clones.record(link.host, addresses);
    link.close(CLOSE.cloned, cloneProblem(link.host, addresses));
    this.#withdraw(rival);
  }

  #welcome(link: Link, hello: FromAgentOf<'hello'>, replaced: Link | undefined): void {
    const pace = this.#pace();
    link.heartbeatMs = pace.heartbeatMs;
    const load = () =>
      greet(this.#options.database, this.#reports, { link, hello, pace }, (welcome) => {
        link.send({ ...welcome, ...welcomeAddresses(this.#options, link.revision) });
        this.#linked(link, hello.agent);
        replaced?.close(CLOSE.replaced, 'replaced by a newer connection');
      });
    // Queue this, so that the previous connection's reports are stored before `welcome` acknowledges them.
    this.#intake.add({ sender: link, from: 'agent', load });
  }

  #linked(link: Link, agent: string): void {
    if (!link.isOpen) return;
    this.#handshakes.delete(link);
    if (this.clonesOf(link.host) !== undefined) return;
    const previous = this.#links.get(link.host);
    this.#links.set(link.host, link);
    if (previous !== undefined) {
      previous.close(CLOSE.replaced, 'replaced by a newer connection');
      this.#lost(previous);
    }
    this.#options.log.info({ host: link.host, address: link.address, agent }, 'agent connected');
    this.#notify(link, (listener) => listener.linked(link.host));
  }

  /** Called as soon as we close a connection, because the host may never complete the close handshake. */
  #unlinked(link: Link): void {
    this.#handshakes.delete(link);
    this.#admissions.remove(link);
    this.#withdraw(link);
  }

  #withdraw(link: Link): void {
    if (this.#links.get(link.host) !== link) return;
    this.#links.delete(link.host);
    this.#options.log.info({ host: link.host }, 'unlinked');
    this.#lost(link);
  }

  #lost(link: Link): void {
    // Do not record a disconnect if the host has already reconnected or the controller is shutting down.
    const isOffline = !this.#links.has(link.host) && !this.#closing;
    this.#intake.add({ sender: link, from: 'controller', load: () => () => disconnectWrites(link.host, isOffline) });
    this.#requests.ended(link);
    this.#notify(link, (listener) => listener.unlinked(link.host));
  }

  /** Notifies all listeners. If one throws, only this connection is closed. Its agent catches up on reconnect. */
  #notify(link: Link, callback: (listener: HubListener) => void): void {
    for (const listener of this.#listeners) {
      try {
        callback(listener);
      } catch (error) {
        this.#options.log.error({ err: error, host: link.host }, 'a listener failed');
        link.close(CLOSE.notStored, 'internal controller error');
      }
    }
  }

  /** Returns a host's connection only if it is open, because messages sent to a closing connection are lost. */
  #linkOf(host: HostName): Link | undefined {
    const link = this.#links.get(host);
    return link?.isOpen ? link : undefined;
  }

  #requireLink(host: HostName): Link {
    const link = this.#linkOf(host);
    if (link !== undefined) return link;
    throw new ControllerError('unreachable', whyOffline(this, host));
  }

  /** After a restart, all previously connected hosts will reconnect, so pace for them even if few have arrived yet. */
  #pace = () => paceFor(Math.max(this.countVia(undefined), this.#expected), this.#options.beatMs);
}
