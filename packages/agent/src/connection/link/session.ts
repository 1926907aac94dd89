import type { FromAgent, ToAgent, ToAgentOf } from '@rolecall/protocol';
import { REVISION, REVISION_OF_DISK_STATE } from '@rolecall/protocol/limits';
import { SendQueue } from '@rolecall/protocol/send-queue';
import type { RawData, WebSocket } from 'ws';
import type { Log } from '../../log.ts';
import type { Journal } from '../../state/journal/journal.ts';
import { decodeToAgent } from '../wire/decode.ts';
import { messageForRevision } from './for-revision.ts';
import { Heartbeat } from './heartbeat.ts';
import { helloOf } from './hello.ts';
import type { OutputSender } from './output-sender.ts';
import { ReportSender } from './report-sender.ts';

/** Our close codes, in the range that RFC 6455 reserves for applications. */
const CLOSE = { notUnderstood: 4400, noCommonRevision: 4406, lostJournal: 4409 } as const;
const WELCOME_TIMEOUT_MS = 10_000;

/** A message that does not concern the connection itself. */
export type WorkMessage = Exclude<
  ToAgent,
  { type: 'welcome' | 'acknowledge' | 'outputHeld' | 'goAway' | 'addresses' | 'restart' }
>;

/** Callbacks for a connection's events. */
export interface SessionHooks {
  welcomed(welcome: ToAgentOf<'welcome'>): void;
  message(message: WorkMessage): void;
  /** A relay asks for a new session on the same socket. */
  restart(): void;
  addresses(message: ToAgentOf<'addresses'>): void;
  goAway(spreadMs: number): void;
  isDiskFull?(): boolean;
}

/** One conversation with a controller, from `hello` until the socket closes or a relay restarts it. */
export class Session {
  readonly #socket: WebSocket;
  readonly #journal: Journal;
  readonly #output: OutputSender;
  readonly #hooks: SessionHooks;
  readonly #log: Log;
  readonly #queue: SendQueue;
  readonly #timer: NodeJS.Timeout;
  #reports: ReportSender | undefined;
  #revision: number | undefined;
  #wasDiskFull = false;
  #heartbeat: Heartbeat | undefined;
  #confirmOutput: (() => void) | undefined;
  #stopListening: (() => void) | undefined;

  constructor(socket: WebSocket, journal: Journal, output: OutputSender, hooks: SessionHooks, log: Log) {
    this.#socket = socket;
    this.#journal = journal;
    this.#output = output;
    this.#hooks = hooks;
    this.#log = log;
    this.#queue = new SendQueue(socket, { onRoom: () => this.#pump(), onFull: () => socket.terminate() });
    this.#timer = setTimeout(() => socket.terminate(), WELCOME_TIMEOUT_MS);
    socket.on('message', this.#onMessage).on('ping', this.#onPing).on('pong', this.#onPong);
  }

  readonly #onMessage = (data: RawData, isBinary: boolean): void => this.#receive(data.toString(), isBinary);

  readonly #onPing = (): void => this.#heartbeat?.heard();

  hello(factsHash: string | undefined): void {
    void this.send(helloOf(this.#journal.state, factsHash));
  }

  isWelcome(): boolean {
    return this.#reports !== undefined;
  }

  /** The negotiated protocol revision, or undefined before the welcome. */
  get revision(): number | undefined {
    return this.#revision;
  }

  /** Sends a message and resolves when there is room for more. Resolves to false if the connection closes first. */
  send(message: FromAgent): Promise<boolean> {
    this.#queue.send(JSON.stringify(messageForRevision(this.#revision ?? 0, message)));
    return this.#queue.room();
  }

  /** Sends an output frame immediately or not at all. */
  readonly offer = (frame: Uint8Array): boolean => this.isWelcome() && this.#queue.offer(frame);

  /** Releases all timers and listeners. */
  ended(): void {
    this.#socket.off('message', this.#onMessage).off('ping', this.#onPing).off('pong', this.#onPong);
    clearTimeout(this.#timer);
    this.#heartbeat?.stop();
    this.#stopListening?.();
    this.#queue.ended();
    this.#reports = undefined;
  }

  #receive(text: string, isBinary: boolean): void {
    if (this.#socket.readyState !== this.#socket.OPEN) return;
    this.#heartbeat?.heard();
    const decoded = isBinary ? BINARY : decodeToAgent(text);
    if (decoded.ok) this.#handle(decoded.message);
    else this.#close(CLOSE.notUnderstood, `${decoded.reason}: ${decoded.detail}`);
  }

  /** Enforces that `welcome` arrives first and only once. */
  #handle(message: ToAgent): void {
    if ((message.type === 'welcome') === this.isWelcome()) {
      this.#close(CLOSE.notUnderstood, `malformed: unexpected ${message.type} message`);
    } else if (message.type === 'welcome') this.#welcome(message);
    else this.#dispatch(message);
  }

  #dispatch(message: Exclude<ToAgent, { type: 'welcome' }>): void {
    switch (message.type) {
      case 'acknowledge':
        this.#journal.acknowledge(message.seq);
        break;
      case 'outputHeld':
        this.#output.held(message);
        break;
      case 'addresses':
        this.#hooks.addresses(message);
        break;
      case 'restart':
        this.#hooks.restart();
        break;
      case 'goAway':
        this.#hooks.goAway(message.spreadMs);
        this.#socket.close(1000, "disconnecting at the controller's request");
        break;
      default:
        // `controller doctor` probes every host before listing them, so this gives it the current disk state.
        if (message.type === 'question') this.#reportDiskChange();
        this.#hooks.message(message);
    }
  }

  #welcome(welcome: ToAgentOf<'welcome'>): void {
    clearTimeout(this.#timer);
    if (welcome.revision < REVISION.min || welcome.revision > REVISION.max) {
      this.#close(CLOSE.noCommonRevision, `unsupported protocol revision ${welcome.revision}`);
    } else if (welcome.acknowledged > this.#journal.state.lastSeq) {
      // The disk lost durable reports, so sequence numbers would be reused. A new epoch keeps them from looking like
      // duplicates.
      this.#journal.startEpoch();
      this.#close(CLOSE.lostJournal, 'the journal is missing reports that the controller has stored');
    } else this.#begin(welcome);
  }

  #begin(welcome: ToAgentOf<'welcome'>): void {
    this.#journal.acknowledge(welcome.acknowledged);
    const reports = new ReportSender(this.#journal, this.#queue, welcome.revision);
    this.#reports = reports;
    this.#revision = welcome.revision;
    this.#heartbeat = new Heartbeat(welcome.heartbeatMs, {
      beat: () => this.#beat(),
      silent: () => this.#drop('no heartbeat from the controller'),
    });
    this.#stopListening = this.#journal.onChange(() => this.#pump());
    this.#hooks.welcomed(welcome);
    this.#reportDiskChange();
    this.#output.linked();
    reports.pump();
  }

  #isDiskFull(): boolean {
    return (this.#revision ?? 0) >= REVISION_OF_DISK_STATE && this.#hooks.isDiskFull?.() === true;
  }

  #reportDiskChange(): void {
    if (this.#isDiskFull() !== this.#wasDiskFull) this.#beat();
  }

  #beat(): void {
    this.#wasDiskFull = this.#isDiskFull();
    void this.send(this.#wasDiskFull ? { type: 'beat', diskFull: true } : { type: 'beat' });
    if (this.#confirmOutput !== undefined) return;
    this.#confirmOutput = this.#output.mark();
    this.#socket.ping();
  }

  /** Frames arrive in order, so a pong confirms everything sent before the ping. */
  readonly #onPong = (payload: Buffer): void => {
    this.#heartbeat?.heard();
    // Only heartbeat pings are empty.
    if (payload.length > 0) return;
    this.#confirmOutput?.();
    this.#confirmOutput = undefined;
  };

  /** Sends output first, so that a command's output always arrives before its result. */
  #pump(): void {
    if (this.isWelcome()) this.#output.flush();
    this.#reports?.pump();
  }

  #drop(reason: string): void {
    this.#log('warning', `dropping the connection: ${reason}`);
    this.#socket.terminate();
  }

  #close(code: number, reason: string): void {
    this.#log('error', `closing the connection: ${reason}`, { code });
    // A close frame's reason is limited to 123 bytes.
    this.#socket.close(
      code,
      Buffer.from(reason)
        .subarray(0, 120)
        .toString('utf8')
        .replace(/\ufffd$/, ''),
    );
  }
}

const BINARY = { ok: false, reason: 'malformed', detail: 'unexpected binary frame' } as const;
