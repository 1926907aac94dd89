import { createHash } from 'node:crypto';
import type { Catalog, Change, FromAgent, HostName, Sha256, ToAgent, ToAgentOf, Warning } from '@rolecall/protocol';
import { encodeOutput, REVISION } from '@rolecall/protocol';
import { FOREIGN_SOURCES } from '@rolecall/protocol/source-markers';
import { WebSocket } from 'ws';
import { hashFacts, hashOf } from '../../packages/agent/src/facts/hash.ts';
import { controllerVersion } from '../../packages/controller/src/release.ts';
import { FakeAgent, type Uplink } from '../../packages/controller/src/testing/fake-agent.ts';
import { enrolled, type TokenOptions } from '../../packages/controller/src/testing/live-agent.ts';
import type { ClientCredentials, LiveController } from '../../packages/controller/src/testing/live-controller.ts';
import { EchoShell } from './echo-shell.ts';
import { detailsOf } from './ordinary-host/details.ts';
import { factsOf } from './ordinary-host/facts.ts';
import { packagesOf } from './ordinary-host/packages.ts';

/**
 * A simulated host that connects, sends facts and reports like a real one. `agent` controls its behaviour. It remembers
 * what was applied, so a second apply changes nothing and an altered resource shows up as drift.
 */
export class LiveHost implements Uplink {
  readonly agent: FakeAgent;
  /** All messages received from the controller. */
  readonly received: ToAgent[] = [];
  /** The warnings in each of its plans. */
  warnings: Warning[] = [];
  /** The exit code of each ad hoc command. */
  exitCode = 0;
  #live: LiveController;
  readonly #certificate: ClientCredentials;
  readonly #index: number;
  readonly #catalogs = new Map<string, Catalog>();
  readonly #shells = new Map<string, { readonly shell: EchoShell; sent: number }>();
  #socket: WebSocket | undefined;

  private constructor(live: LiveController, name: string, index: number, certificate: ClientCredentials) {
    this.#live = live;
    this.#certificate = certificate;
    this.#index = index;
    this.agent = new FakeAgent(name as HostName);
    this.agent.uplink = this;
  }

  /** Enrolls and connects a host. `index` determines its facts and packages. */
  static async open(live: LiveController, name: string, index: number, token?: TokenOptions): Promise<LiveHost> {
    const host = new LiveHost(live, name, index, await enrolled(live, name, token));
    await host.link();
    return host;
  }

  async link(live = this.#live): Promise<void> {
    this.#live = live;
    const { ca, port } = this.#live;
    const socket = new WebSocket(`wss://127.0.0.1:${port}/agent`, { ca, ...this.#certificate });
    this.#socket = socket;
    socket.on('error', () => {});
    const welcomed = Promise.withResolvers<void>();
    socket.on('message', async (data) => {
      const message = JSON.parse(String(data)) as ToAgent;
      this.received.push(message);
      await this.#handleMessage(message);
      if (message.type === 'welcome') welcomed.resolve();
    });
    socket.on('close', (code) => welcomed.reject(new Error(`${this.agent.host} was not welcomed: ${code}`)));
    socket.on('open', () => this.#sendHello());
    await welcomed.promise;
  }

  /** Drops the connection without a close handshake, as in a power failure. */
  cut(): void {
    this.#socket?.terminate();
  }

  /**
   * Sends command output. `of` is either `ASSIGNMENT#N`, for a resource of an assignment, or the ID of an ad-hoc
   * command.
   */
  print(of: string, text: string, offset = 0): void {
    const bytes = Buffer.from(text);
    this.#socket?.send(encodeOutput({ of, stream: 'stdout', offset, bytes }));
  }

  /** Reports the source packages that advisories are matched with. */
  reportSources(versions: Readonly<Record<string, string>>, foreign: string[] = []): void {
    const sources = Object.entries(versions).map(([name, version]) => ({
      name,
      versions: [version],
      binaries: [name],
    }));
    sources.push({ name: FOREIGN_SOURCES, versions: ['0'], binaries: foreign });
    this.#send({ type: 'sources', hash: hashOf(sources) as Sha256, sources });
  }

  deliver(_: HostName, __: string, { seq, body }: Parameters<Uplink['deliver']>[2]): void {
    const report = body.report === 'resource' ? { ...body, change: this.#withDiff(body.change) } : body;
    this.#send({ type: 'report', seq, body: report });
  }

  async catalogOf(_: HostName, { catalog }: ToAgentOf<'apply'>): Promise<Catalog> {
    return this.#catalogs.get(catalog) as Catalog;
  }

  #sendHello(): void {
    const facts = factsOf(this.agent.host, this.#index);
    this.#send({
      ...{ type: 'hello', revision: REVISION, agent: controllerVersion(), boot: 'boot-1', epoch: this.agent.epoch },
      lastSeq: this.agent.lastSeq,
      firstUnacknowledged: this.agent.firstUnacknowledged,
      factsHash: hashFacts(facts) as Sha256,
      ...{ term: 0, active: [] },
    });
  }

  async #handleMessage(message: ToAgent): Promise<void> {
    const { agent } = this;
    switch (message.type) {
      case 'welcome': {
        const [facts, packages] = [factsOf(agent.host, this.#index), packagesOf(this.#index)];
        const details = detailsOf(this.#index);
        this.#send({ type: 'facts', hash: hashFacts(facts) as Sha256, facts });
        this.#send({ type: 'packages', hash: hashOf(packages) as Sha256, packages });
        this.#send({ type: 'details', hash: hashOf(details as never) as Sha256, details: details as never });
        agent.acknowledge(message.acknowledged);
        // Output in flight may have been lost, so resend it all. The controller drops duplicate bytes.
        for (const session of this.#shells.values()) session.sent = 0;
        this.#flushShellOutput();
        return agent.sendKept();
      }
      case 'acknowledge':
        return agent.acknowledge(message.seq);
      case 'catalog':
        return this.#storeCatalog(message.content);
      case 'question': {
        const answers = await Promise.all(message.asks.map(async (ask) => agent.behaviour.answer(ask)));
        return this.#send({ type: 'answers', id: message.id, answers });
      }
      case 'plan': {
        const catalog = await this.#fetchCatalog(message.catalog);
        const changes = agent.compare(catalog).map((change) => this.#withDiff(change, catalog));
        const okCount = Math.max(0, catalog.resources.length - changes.length);
        return this.#send({ type: 'planned', id: message.id, last: true, changes, okCount, warnings: this.warnings });
      }
      case 'apply':
        await this.#fetchCatalog(message.catalog);
        return agent.apply(message);
      case 'cancel':
        return agent.cancel(message.assignment);
      case 'type': {
        const shell = this.#shells.get(message.command)?.shell;
        if (shell === undefined) return;
        const taken = shell.type(message);
        this.#flushShellOutput();
        return this.#send({ type: 'typed', command: message.command, ...taken });
      }
      case 'resize':
        return this.#shells.get(message.command)?.shell.resize(message);
      case 'hangUp':
        return agent.report({ report: 'command', command: message.command, exitCode: null, signal: 'SIGHUP' });
      case 'command':
        if (message.interactive !== undefined) return this.#openShell(message);
        this.print(message.command, `${message.argv.join(' ')}\n`);
        return agent.report({ report: 'command', command: message.command, exitCode: this.exitCode, signal: null });
    }
  }

  /** Prints `text` in every open shell. */
  show(text: string): void {
    for (const { shell } of this.#shells.values()) shell.print(text);
    this.#flushShellOutput();
  }

  #openShell({ command, interactive }: ToAgentOf<'command'>): void {
    if (interactive === undefined || this.#shells.has(command)) return;
    const shell = new EchoShell(interactive, (exitCode) => {
      const ended = { exitCode, signal: null, bytes: shell.shown.length };
      this.agent.report({ report: 'command', command, ...ended });
    });
    this.#shells.set(command, { shell, sent: 0 });
    this.#flushShellOutput();
  }

  #flushShellOutput(): void {
    for (const [of, session] of this.#shells) {
      const bytes = Buffer.from(session.shell.shown, 'latin1').subarray(session.sent);
      if (bytes.length === 0 || this.#socket?.readyState !== WebSocket.OPEN) continue;
      this.#socket.send(encodeOutput({ of, stream: 'terminal', offset: session.sent, bytes }));
      session.sent += bytes.length;
    }
  }

  #storeCatalog(content: string): void {
    this.#catalogs.set(createHash('sha256').update(content).digest('hex'), JSON.parse(content) as Catalog);
  }

  async #fetchCatalog(hash: Sha256): Promise<Catalog> {
    if (!this.#catalogs.has(hash)) {
      const { text } = await this.#live.ask('GET', `/blobs/${hash}`, { as: this.#certificate });
      this.#storeCatalog(text);
    }
    return this.#catalogs.get(hash) as Catalog;
  }

  /** Adds a content diff to a file change, as a real agent would. */
  #withDiff(change: Change, catalog?: Catalog): Change {
    const catalogs = catalog === undefined ? [...this.#catalogs.values()] : [catalog];
    const content = catalogs
      .toReversed()
      .flatMap(({ resources }) => resources)
      .find(({ kind, key }) => kind === change.kind && key === change.key)?.params.content;
    if (typeof content !== 'string' || (change.action !== 'create' && change.action !== 'update')) return change;
    const lines = content.replace(/\n$/, '').split('\n');
    const diff = `@@ -0,0 +1,${lines.length} @@\n${lines.map((line) => `+${line}\n`).join('')}`;
    return { ...change, differences: [{ how: 'text', property: 'content', diff, cut: false }] };
  }

  #send(message: FromAgent): void {
    if (this.#socket?.readyState === WebSocket.OPEN) this.#socket.send(JSON.stringify(message));
  }
}
