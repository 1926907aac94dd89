import { createHash, createPublicKey, verify } from 'node:crypto';
import { createServer, type Server } from 'node:https';
import type { AddressInfo } from 'node:net';
import type { TLSSocket } from 'node:tls';
import {
  type Catalog,
  decode,
  decodeOutput,
  FromAgent,
  type FromAgentOf,
  MAX_FRAME_BYTES,
  placeOutput,
  type Report,
  type Sha256,
  type ToAgent,
  type ToAgentOf,
} from '@rolecall/protocol';
import { type WebSocket, WebSocketServer } from 'ws';
import { proofText } from '../connection/enroll/request.ts';
import type { TestAuthority } from './certificates.ts';

/** Controls how the fake controller responds. */
export interface FakeOptions {
  /** Overrides for the `welcome` message. They may be invalid on purpose. */
  welcome?: Partial<ToAgentOf<'welcome'>>;
  /** Called for each report. Return false to withhold the acknowledgement. */
  onReport?: (seq: number) => boolean;
}

/**
 * A fake controller on a real TLS and websocket server. It stores each report once, by sequence number, and closes the
 * connection if it sees a gap.
 */
export class FakeController {
  readonly reports: { readonly seq: number; readonly body: Report }[] = [];
  readonly received: FromAgent[] = [];
  readonly closes: { readonly code: number; readonly reason: string }[] = [];
  readonly output = new Map<string, Buffer>();
  readonly blobs = new Map<string, Buffer>();
  /** If set, blob requests get a 503, as during startup, and are counted here. */
  putOff: number | undefined;
  readonly tokens = new Map<string, string | undefined>();
  /** If set, websockets are refused as by a standby of this leader, and counted. */
  standby: { readonly leader: string; refusals: number } | undefined;
  readonly applied: Sha256[] = [];
  repeats = 0;
  links = 0;
  options: FakeOptions;
  readonly #server: Server;
  readonly #sockets = new WebSocketServer({ noServer: true, maxPayload: MAX_FRAME_BYTES, perMessageDeflate: false });
  readonly #raw = new Set<TLSSocket>();
  readonly #watchers = new Set<() => void>();
  readonly #authority: TestAuthority;
  #epoch = '';
  #connection: WebSocket | undefined;

  static async start(
    authority: TestAuthority,
    options: FakeOptions = {},
    port = 0,
    address = '127.0.0.1',
  ): Promise<FakeController> {
    const { certificate, key } = await authority.server(address);
    const tls = { cert: certificate, key, ca: authority.ca, minVersion: 'TLSv1.3' as const };
    const server = createServer({ ...tls, requestCert: true, rejectUnauthorized: false });
    const fake = new FakeController(server, authority, options);
    await new Promise<void>((resolve) => server.listen(port, address, resolve));
    return fake;
  }

  private constructor(server: Server, authority: TestAuthority, options: FakeOptions) {
    this.#server = server;
    this.#authority = authority;
    this.options = options;
    server.on('secureConnection', (socket) => {
      this.#raw.add(socket);
      socket.on('close', () => this.#raw.delete(socket));
      socket.on('error', () => {});
    });
    server.on('upgrade', (request, socket, head) => {
      if (!(request.socket as TLSSocket).authorized || request.url !== '/agent') socket.destroy();
      else if (this.standby !== undefined) {
        this.standby.refusals++;
        socket.end(`HTTP/1.1 503 Standby\r\nrolecall-standby: 1\r\nrolecall-leader: ${this.standby.leader}\r\n\r\n`);
      } else this.#sockets.handleUpgrade(request, socket, head, (connection) => this.#onConnection(connection));
    });
    server.on('request', (request, response) => {
      const chunks: Buffer[] = [];
      request.on('data', (chunk: Buffer) => chunks.push(chunk));
      request.on('end', () => {
        const authorized = (request.socket as TLSSocket).authorized;
        void this.#respond(request.url ?? '', Buffer.concat(chunks), authorized).then(({ status, body }) =>
          response.writeHead(status).end(body),
        );
      });
    });
  }

  get url(): string {
    const { address, port } = this.#server.address() as AddressInfo;
    return `https://${address}:${port}`;
  }

  /** Stores a catalog and returns its hash. */
  put(catalog: Catalog): Sha256 {
    const bytes = Buffer.from(JSON.stringify(catalog));
    const hash = createHash('sha256').update(bytes).digest('hex') as Sha256;
    this.blobs.set(hash, bytes);
    return hash;
  }

  send(message: ToAgent): void {
    this.sendText(JSON.stringify(message));
  }

  sendText(text: string | Buffer): void {
    this.#connection?.send(text);
  }

  /** Drops all connections without a close handshake. */
  cut(): void {
    for (const socket of this.#raw) socket.destroy();
  }

  /** Stops reading and responding, like a peer behind a dead router. */
  freeze(): void {
    for (const socket of this.#raw) socket.pause();
  }

  /** Resumes reading. */
  thaw(): void {
    for (const socket of this.#raw) socket.resume();
  }

  async stop(): Promise<void> {
    this.cut();
    this.#sockets.close();
    await new Promise((resolve) => this.#server.close(resolve));
  }

  /** Waits until `condition` returns something other than undefined or false, and returns that value. */
  async until<T>(condition: () => T | undefined | false, timeoutMs = 120_000): Promise<T> {
    const deadline = Date.now() + timeoutMs;
    for (;;) {
      const found = condition();
      if (found !== undefined && found !== false) return found;
      if (Date.now() > deadline) throw new Error(`it never came to be: ${condition}`);
      await new Promise<void>((resolve) => {
        const timer = setTimeout(resolve, 50);
        this.#watchers.add(() => {
          clearTimeout(timer);
          resolve();
        });
      });
      this.#watchers.clear();
    }
  }

  /** Returns the received messages of one type, in order. */
  messages<T extends FromAgent['type']>(type: T): readonly FromAgentOf<T>[] {
    return this.received.filter((message): message is FromAgentOf<T> => message.type === type);
  }

  /** Returns an assignment's `finished` report, if it has arrived. */
  finished(assignment: string): Extract<Report, { report: 'finished' }> | undefined {
    const bodies = this.reports.map(({ body }) => body);
    return bodies.find((body) => body.report === 'finished' && body.assignment === assignment) as
      | Extract<Report, { report: 'finished' }>
      | undefined;
  }

  #onConnection(connection: WebSocket): void {
    this.links++;
    this.#connection = connection;
    connection.on('message', (data: Buffer, isBinary) => {
      if (isBinary) this.#output(data);
      else this.#message(data.toString('utf8'), connection);
      for (const watch of this.#watchers) watch();
    });
    connection.on('error', () => {});
    connection.on('close', (code, reason) => this.closes.push({ code, reason: reason.toString('utf8') }));
  }

  #message(text: string, connection: WebSocket): void {
    const decoded = decode(FromAgent, text);
    if (!decoded.ok) {
      connection.close(4400, decoded.detail);
      return;
    }
    const { message } = decoded;
    this.received.push(message);
    if (message.type === 'hello') this.#welcome(message, connection);
    if (message.type === 'report') this.#report(message, connection);
  }

  #welcome(hello: FromAgentOf<'hello'>, connection: WebSocket): void {
    if (hello.epoch !== this.#epoch) {
      this.#epoch = hello.epoch;
      this.reports.length = 0;
    }
    const welcome = {
      type: 'welcome',
      revision: 1,
      host: 'db-1',
      acknowledged: this.reports.length,
      factsHash: null,
      heartbeatMs: 1000,
      spreadMs: 0,
      time: Date.now(),
      ...this.options.welcome,
    };
    connection.send(JSON.stringify(welcome));
  }

  #report({ seq, body }: FromAgentOf<'report'>, connection: WebSocket): void {
    if (seq > this.reports.length + 1) {
      connection.close(4409, 'a report is missing');
      return;
    }
    if (seq <= this.reports.length) this.repeats++;
    else this.reports.push({ seq, body });
    if (this.options.onReport?.(seq) === false) return;
    connection.send(JSON.stringify({ type: 'acknowledge', seq: this.reports.length }));
  }

  #output(data: Buffer): void {
    const chunk = decodeOutput(data);
    if (chunk === undefined) throw new Error('a binary frame that is no output');
    const key = `${chunk.stream} ${chunk.of}`;
    const known = this.output.get(key) ?? Buffer.alloc(0);
    switch (placeOutput(chunk, known.length)) {
      case 'append':
        this.output.set(key, Buffer.concat([known, chunk.bytes]));
        return;
      case 'repeat':
        this.output.set(key, Buffer.concat([known, chunk.bytes.subarray(known.length - chunk.offset)]));
        return;
      case 'gap':
        this.send({ type: 'outputHeld', of: chunk.of, stream: chunk.stream, bytes: known.length });
    }
  }

  async #respond(url: string, body: Buffer, authorized: boolean): Promise<{ status: number; body: string | Buffer }> {
    if (url === '/enroll') return this.#enroll(JSON.parse(body.toString('utf8')));
    if (this.putOff !== undefined) {
      this.putOff += 1;
      return { status: 503, body: '' };
    }
    const blob = this.blobs.get(url.replace('/blobs/', ''));
    if (!authorized) return { status: 401, body: '' };
    if (url === '/applied-catalogs') return { status: 200, body: JSON.stringify({ catalogs: this.applied }) };
    return blob === undefined ? { status: 404, body: '' } : { status: 200, body: blob };
  }

  async #enroll(request: Record<string, string>): Promise<{ status: number; body: string }> {
    const { token = '', publicKey = '', sealingKey = '', proof = '' } = request;
    const text = Buffer.from(proofText(token, publicKey, sealingKey));
    const isProven = verify('sha256', text, createPublicKey(publicKey), Buffer.from(proof, 'base64'));
    const usedBy = this.tokens.get(token);
    if (!isProven || !this.tokens.has(token) || (usedBy !== undefined && usedBy !== publicKey)) {
      return { status: 403, body: JSON.stringify({ error: { message: 'the token was used already' } }) };
    }
    this.tokens.set(token, publicKey);
    const certificate = await this.#authority.sign(publicKey);
    return { status: 200, body: JSON.stringify({ hostId: 'h-1', host: 'db-1', certificate, ca: this.#authority.ca }) };
  }
}
