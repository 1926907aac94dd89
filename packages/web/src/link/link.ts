import type { ApiMethod, Fault, FromTab, Input, Output, ToTab } from '@rolecall/protocol';

/**
 * State of the connection to the controller. `heard` is the local time of its last message, in milliseconds since the
 * epoch.
 */
export interface LinkState {
  readonly is: 'connecting' | 'live' | 'away' | 'signed out';
  readonly heard: number;
  /** How far the controller's clock is ahead of the local one, in milliseconds. */
  readonly ahead: number;
}

/**
 * The controller sends its time every 5 s. After this much silence the connection is considered dead, even if the
 * browser still reports it as open.
 */
const SILENCE_MS = 15_000;
const RETRY_MS = [250, 500, 1_000, 2_000, 4_000, 8_000] as const;
/** WebSocket close code for an expired or revoked session. */
const SIGNED_OUT = 4_401;

/** Callbacks for the results of a call. */
interface Listener<T> {
  readonly piece: (piece: T) => void;
  readonly done?: () => void;
  readonly fault?: (fault: Fault) => void;
}

interface Call {
  readonly method: ApiMethod;
  /** Evaluated again after each reconnect, so that a stream can resume after its last chunk. */
  readonly input: () => unknown;
  /** Whether the call is safe to resend. Mutating calls are not. */
  readonly repeats: boolean;
  readonly listener: Listener<never>;
}

/** An error returned by the controller for a call. */
export class CallError extends Error {
  readonly fault: Fault;
  constructor(fault: Fault) {
    super(fault.message);
    this.name = 'CallError';
    this.fault = fault;
  }
}

/** The tab's single WebSocket, which carries all calls. Read-only calls are resent after a reconnect. */
export class Link {
  state: LinkState = { is: 'connecting', heard: Date.now(), ahead: 0 };
  readonly #calls = new Map<number, Call>();
  readonly #watchers = new Set<() => void>();
  #socket: WebSocket | undefined;
  /** Time at which the last connection attempt started. */
  #connectingSince = 0;
  #nextId = 1;
  #tries = 0;
  #retry: ReturnType<typeof setTimeout> | undefined;

  /** Connects, and keeps reconnecting until the session ends. */
  start(): void {
    setInterval(() => this.#checkLiveness(), 1_000);
    for (const event of ['online', 'focus']) addEventListener(event, () => this.#checkLiveness());
    this.#connect();
  }

  /** Subscribes to changes of `state`. Returns a function that unsubscribes. */
  watch(watcher: () => void): () => void {
    this.#watchers.add(watcher);
    return () => this.#watchers.delete(watcher);
  }

  /**
   * Makes a call with a single result. It fails if the connection is lost first, unless `repeats` is set.
   * @throws CallError
   */
  call<V extends ApiMethod>(method: V, input: Input<V>, { repeats = false } = {}): Promise<Output<V>> {
    return new Promise((resolve, reject) => {
      const fault = (reason: Fault) => reject(new CallError(reason));
      this.#startCall({ method, input: () => input, repeats, listener: { piece: resolve, fault } as Listener<never> });
    });
  }

  /**
   * Starts a streaming call. `input` is evaluated again after a reconnect, so that the stream can resume. Returns a
   * function that cancels it.
   */
  stream<V extends ApiMethod>(method: V, input: () => Input<V>, listener: Listener<Output<V>>): () => void {
    const id = this.#startCall({ method, input, repeats: true, listener: listener as Listener<never> });
    return () => {
      if (this.#calls.delete(id)) this.#send({ end: id });
    };
  }

  #startCall(call: Call): number {
    const id = this.#nextId++;
    this.#calls.set(id, call);
    if (this.state.is === 'live') this.#sendCall(id, call);
    else if (!call.repeats) this.#failCall(id, call);
    return id;
  }

  #sendCall(id: number, { method, input }: Call): void {
    this.#send({ call: id, verb: method, input: input() as never });
  }

  #send(message: FromTab): void {
    if (this.#socket?.readyState === WebSocket.OPEN) this.#socket.send(JSON.stringify(message));
  }

  #connect(): void {
    clearTimeout(this.#retry);
    this.#connectingSince = Date.now();
    const socket = new WebSocket(`wss://${location.host}/tab`);
    this.#socket = socket;
    // Ignore messages from an abandoned socket. They are sent again on the new one.
    socket.onmessage = ({ data }) => {
      if (socket === this.#socket) this.#onMessage(JSON.parse(String(data)) as ToTab);
    };
    socket.onclose = ({ code }) => {
      if (socket === this.#socket) this.#onDisconnect(code);
    };
  }

  #onMessage(message: ToTab): void {
    const heard = Date.now();
    if ('now' in message) {
      const isNew = this.state.is !== 'live';
      this.#setState({ is: 'live', heard, ahead: message.now - heard });
      this.#tries = 0;
      if (isNew) for (const [id, call] of this.#calls) this.#sendCall(id, call);
      return;
    }
    this.state = { ...this.state, heard };
    const call = this.#calls.get(message.call);
    if (call === undefined) return;
    if (!('pieces' in message)) this.#calls.delete(message.call);
    if ('pieces' in message) {
      // Stop delivering if the listener cancels partway through a message.
      for (const piece of message.pieces) if (this.#calls.has(message.call)) call.listener.piece(piece as never);
    } else if ('fault' in message) call.listener.fault?.(message.fault);
    else call.listener.done?.();
  }

  #onDisconnect(code: number): void {
    this.#socket = undefined;
    for (const [id, call] of this.#calls) if (!call.repeats) this.#failCall(id, call);
    this.#setState({ ...this.state, is: code === SIGNED_OUT ? 'signed out' : 'away' });
    if (code === SIGNED_OUT) return;
    const wait = RETRY_MS[Math.min(this.#tries++, RETRY_MS.length - 1)] ?? 0;
    // Add jitter, so that tabs do not all reconnect together after a restart.
    this.#retry = setTimeout(() => this.#reconnect(), wait * (0.5 + Math.random()));
  }

  /**
   * Browsers do not reveal why a WebSocket was rejected, so check over HTTP whether the session has ended before
   * reconnecting.
   */
  async #reconnect(): Promise<void> {
    const status = await fetch('/session', { signal: AbortSignal.timeout(SILENCE_MS) }).then(
      (response) => response.status,
      () => 0,
    );
    if (status === 401) this.#setState({ ...this.state, is: 'signed out' });
    else if (this.#socket === undefined) this.#connect();
  }

  #failCall(id: number, { listener }: Call): void {
    this.#calls.delete(id);
    listener.fault?.({
      code: 'link_lost',
      message: 'the connection was lost before the controller responded',
      hint: 'the request may have succeeded; check before you retry',
    });
  }

  /** Drops a silent connection. Also times out a pending one, which the browser would wait minutes for. */
  #checkLiveness(): void {
    const since = this.state.is === 'live' ? this.state.heard : this.#connectingSince;
    const socket = this.#socket;
    if (socket === undefined || Date.now() - since < SILENCE_MS) return;
    this.#onDisconnect(0);
    socket.close();
  }

  #setState(state: LinkState): void {
    this.state = state;
    for (const watcher of this.#watchers) watcher();
  }
}

/** The connection shared by this tab. */
export const link = new Link();
