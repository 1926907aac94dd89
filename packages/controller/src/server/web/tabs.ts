import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import { FromTab, type ToTab } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { type WebSocket, WebSocketServer } from 'ws';
import type { AllHandlers, Parts } from '../../api/parts.ts';
import { callMethod, routeFor } from '../../api/rights/call-method.ts';
import type { Operator } from '../../auth/operators/operators.ts';
import { faultFor } from '../../fault.ts';
import { isStoreClosed } from '../../store/core/engine.ts';
import { operatorInBrowser } from './session.ts';

/** Maximum size of a message from a tab, in bytes. Requests are small. */
const MAX_MESSAGE = 1024 * 1024;
/** Maximum number of pending calls per tab. */
const MAX_CALLS = 100;
/** Maximum number of open tabs across all operators. */
const MAX_TABS = 1_000;
/** Streams to a slow reader pause once this many bytes are buffered. */
const MAX_BUFFERED_BYTES = 1024 * 1024;
/** Maximum number of stream items per message. */
const MAX_BATCH_ITEMS = 500;
/** Heartbeat interval. The page treats silence as a dead connection. */
const HEARTBEAT_MS = 5_000;

/** WebSocket close code for an ended session or token. */
const SIGNED_OUT = 4_401;

/** Creates the upgrade handler for `/tab`. Each browser tab makes all its calls over one WebSocket. */
export function acceptTabs(
  parts: Parts,
  handlers: AllHandlers,
): (request: IncomingMessage, socket: Duplex, head: Buffer) => void {
  const server = new WebSocketServer({ noServer: true, maxPayload: MAX_MESSAGE, perMessageDeflate: true });
  return async (request, socket, head) => {
    socket.on('error', () => {});
    let operator: Operator;
    const authenticate = async () => operatorInBrowser(parts, request);
    try {
      if (server.clients.size >= MAX_TABS) throw new ControllerError('busy', 'too many tabs are open');
      operator = await authenticate();
    } catch (error) {
      const { message } = faultFor(error);
      socket.end(`HTTP/1.1 403 Refused\r\nConnection: close\r\nContent-Type: text/plain\r\n\r\n${message}\n`);
      return;
    }
    server.handleUpgrade(
      request,
      socket,
      head,
      (websocket) => new Tab(parts, handlers, operator, authenticate, websocket),
    );
  };
}

/** A browser tab's connection. Calls run concurrently, and responses are matched by call number. */
class Tab {
  readonly #calls = new Map<number, AbortController>();
  readonly #handlers: AllHandlers;
  /** Returns the currently signed-in operator, or throws `signed_out`. */
  readonly #authenticate: () => Promise<Operator>;
  readonly #socket: WebSocket;
  readonly #log: Parts['log'];
  readonly #database: Parts['database'];

  constructor(
    { operators, log, database }: Parts,
    handlers: AllHandlers,
    operator: Operator,
    authenticate: () => Promise<Operator>,
    socket: WebSocket,
  ) {
    this.#handlers = handlers;
    this.#authenticate = authenticate;
    this.#socket = socket;
    this.#log = log;
    this.#database = database;
    const heartbeat = setInterval(() => void this.#heartbeat(), HEARTBEAT_MS);
    const unsubscribe = operators.onEnd(operator, () => this.#signOut());
    this.#send({ now: Date.now() });
    socket.on('message', (data) => this.#onMessage(String(data)));
    socket.on('error', () => {});
    socket.on('close', () => {
      clearInterval(heartbeat);
      unsubscribe();
      for (const call of this.#calls.values()) call.abort();
    });
  }

  /** Sends a heartbeat. Also closes the connection, and with it any streams, if the session has ended. */
  async #heartbeat(): Promise<void> {
    try {
      await this.#authenticate();
      this.#send({ now: Date.now() });
    } catch (error) {
      if (!isStoreClosed(error)) this.#signOut();
    }
  }

  #signOut(): void {
    this.#socket.close(SIGNED_OUT, 'signed out');
  }

  #onMessage(text: string): void {
    const message = FromTab.safeParse(tryParseJson(text)).data;
    if (message === undefined) this.#socket.close(1008, 'invalid message');
    else if ('end' in message) this.#calls.get(message.end)?.abort();
    else this.#handleCall(message).catch((error: unknown) => this.#sendError(message, error));
  }

  #sendError({ call, verb: method }: Extract<FromTab, { readonly verb: string }>, error: unknown): void {
    const fault = faultFor(error);
    if (fault.code === 'internal') this.#log.error({ err: error, verb: method }, 'a web console request failed');
    if (fault.code === 'signed_out') this.#signOut();
    else this.#send({ call, fault });
  }

  async #handleCall({ call, verb: method, input }: Extract<FromTab, { readonly verb: string }>): Promise<void> {
    if (this.#calls.has(call)) throw new ControllerError('malformed', `call ${call} is still in progress`);
    if (this.#calls.size >= MAX_CALLS) throw new ControllerError('busy', 'too many concurrent requests');
    const abort = new AbortController();
    this.#calls.set(call, abort);
    try {
      const operator = await this.#authenticate();
      if (abort.signal.aborted) return;
      const route = routeFor(operator, method);
      const result = callMethod(this.#database, this.#handlers, operator, {
        ...{ method, route, given: input, signal: abort.signal },
      });
      if (route.streams) await this.#stream(call, result as AsyncIterable<never>, abort.signal);
      else this.#send({ call, pieces: [(await result) as never] });
      if (!abort.signal.aborted) this.#send({ call, done: true });
    } finally {
      this.#calls.delete(call);
    }
  }

  /**
   * Batches the items of one event-loop turn into one message. Each message is compressed separately, which is too slow
   * for 100,000 items.
   */
  async #stream(call: number, result: AsyncIterable<never>, abort: AbortSignal): Promise<void> {
    let pieces: never[] = [];
    const flush = (): void => {
      if (pieces.length > 0 && !abort.aborted) this.#send({ call, pieces });
      pieces = [];
    };
    try {
      for await (const item of result) {
        if (abort.aborted) return;
        if (pieces.push(item) === 1) setImmediate(flush);
        if (pieces.length >= MAX_BATCH_ITEMS) flush();
        await this.#waitForDrain();
      }
    } finally {
      // Also send the items that preceded a failure.
      flush();
    }
  }

  #send(message: ToTab): void {
    if (this.#socket.readyState === this.#socket.OPEN) this.#socket.send(JSON.stringify(message));
  }

  /** Waits until the send buffer has drained below the limit. */
  async #waitForDrain(): Promise<void> {
    while (this.#socket.bufferedAmount > MAX_BUFFERED_BYTES && this.#socket.readyState === this.#socket.OPEN)
      await new Promise((resolve) => setTimeout(resolve, 50));
  }
}

function tryParseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
