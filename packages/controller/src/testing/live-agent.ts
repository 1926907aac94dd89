import { createPublicKey, generateKeyPairSync, type KeyObject, sign } from 'node:crypto';
import type { ToAgent, ToAgentOf } from '@rolecall/protocol';
import { makeSealingKeys } from '@rolecall/protocol/sealed-box';
import { WebSocket } from 'ws';
import type { EnrolAnswer } from '../agents/enroll/exchange.ts';
import type { ClientCredentials, Endpoint, LiveController, TestResponse } from './live-controller.ts';

/** Keys of a host that is not enrolled yet. */
export interface NewKeys {
  readonly key: KeyObject;
  readonly sealingKey: string;
}

export const newKeys = (): NewKeys => ({
  key: generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey,
  sealingKey: makeSealingKeys().publicKey,
});

export const pemOf = (key: KeyObject): string => key.export({ type: 'pkcs8', format: 'pem' }).toString();

/** Builds an enrollment request for these keys. Pass `prover` to sign it with a different key. */
export function enrolmentOf(token: string, hostname: string, { key, sealingKey }: NewKeys, prover = key) {
  const publicKey = createPublicKey(key).export({ type: 'spki', format: 'pem' }).toString();
  const text = `rolecall-enroll-1\n${token}\n${publicKey}\n${sealingKey}`;
  const proof = sign('sha256', Buffer.from(text), prover).toString('base64');
  return { token, hostname, publicKey, sealingKey, proof };
}

export const sendEnrolment = (live: Endpoint, body: unknown): Promise<TestResponse> =>
  live.ask('POST', '/enroll', { body: JSON.stringify(body) });

export type TokenOptions = Parameters<Endpoint['token']>[0];

/** Creates a token and enrolls a host with it. An existing host gets a new identity. */
export async function enrolled(
  live: Endpoint,
  host: string,
  options: TokenOptions = { host },
): Promise<ClientCredentials & EnrolAnswer> {
  const keys = newKeys();
  const { token } = await live.token(options);
  const { status, text } = await sendEnrolment(live, enrolmentOf(token, host, keys));
  if (status !== 200) throw new Error(text);
  const answer = JSON.parse(text) as EnrolAnswer;
  return { ...answer, key: pemOf(keys.key), cert: answer.certificate };
}

/** A controller's address and the CA to trust. */
type Address = Pick<LiveController, 'port' | 'ca'> & { readonly url?: string; readonly localAddress?: string };

/** A raw agent connection on which a test can send arbitrary messages. */
export class RawAgentConnection {
  /** Resolves with the close code and reason. */
  readonly ended: Promise<{ readonly code: number; readonly reason: string }>;
  readonly #socket: WebSocket;
  readonly #received: ToAgent[] = [];
  #wake: () => void = () => {};

  private constructor(socket: WebSocket) {
    this.#socket = socket;
    socket.on('message', (data) => {
      this.#received.push(JSON.parse(String(data)) as ToAgent);
      this.#wake();
    });
    // Ignore errors. Tests check the close event instead.
    socket.on('error', () => {});
    this.ended = new Promise((resolve) => {
      socket.on('close', (code, reason) => {
        resolve({ code, reason: reason.toString() });
        this.#wake();
      });
    });
  }

  /** Opens a connection. If it is refused, rejects with the HTTP status and error message. */
  static open(live: Address, credentials: ClientCredentials | undefined, path = '/agent'): Promise<RawAgentConnection> {
    const { key, cert } = credentials ?? {};
    const socket = new WebSocket((live.url ?? `https://127.0.0.1:${live.port}`) + path, {
      ca: live.ca,
      key,
      cert,
      localAddress: live.localAddress,
    });
    return new Promise((resolve, reject) => {
      const link = new RawAgentConnection(socket);
      socket.once('open', () => resolve(link));
      socket.once('error', reject);
      socket.once('unexpected-response', (_, answer) => {
        let text = '';
        answer.on('data', (chunk: Buffer) => {
          text += chunk.toString();
        });
        answer.on('end', () => reject(new Error(`${answer.statusCode} ${text.trim()}`)));
      });
    });
  }

  /** Opens a connection and completes the handshake. */
  static async greeted(
    live: Address,
    credentials: ClientCredentials,
    overrides: object = {},
  ): Promise<RawAgentConnection> {
    const link = await RawAgentConnection.open(live, credentials);
    link.send({ ...HELLO, ...overrides });
    await link.next('welcome');
    return link;
  }

  send(message: object): void {
    this.#socket.send(JSON.stringify(message));
  }

  sendText(text: string): void {
    this.#socket.send(text);
  }

  sendBytes(bytes: Uint8Array): void {
    this.#socket.send(bytes);
  }

  /** Waits for the next message of a type, discarding any others before it. */
  async next<T extends ToAgent['type']>(type: T): Promise<ToAgentOf<T>> {
    const deadline = performance.now() + 120_000;
    for (;;) {
      while (this.#received.length > 0) {
        const message = this.#received.shift();
        if (message?.type === type) return message as ToAgentOf<T>;
      }
      if (this.#socket.readyState === WebSocket.CLOSED) throw new Error(`closed before ${type} came`);
      if (performance.now() > deadline) throw new Error(`no ${type} came`);
      await new Promise<void>((resolve) => {
        const timer = setTimeout(resolve, 500);
        this.#wake = () => {
          clearTimeout(timer);
          resolve();
        };
      });
    }
  }

  /** Stops reading from the socket, like a host that is out of memory. */
  stopReading(): void {
    this.#socket.pause();
  }

  /** Drops the connection without a close frame. */
  cut(): void {
    this.#socket.terminate();
  }

  close(): Promise<unknown> {
    this.#socket.close(1000);
    return this.ended;
  }
}

/** The `hello` message of a host with no reports yet. */
export const HELLO = {
  type: 'hello',
  revision: { min: 1, max: 1 },
  agent: '0.1.0',
  boot: 'boot-1',
  epoch: 'epoch-1',
  lastSeq: 0,
  firstUnacknowledged: 1,
  factsHash: null,
  term: 0,
  active: [],
} as const;
