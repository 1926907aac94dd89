import { constants } from 'node:os';
import type { ExchangeRequest, ExchangeResponse } from '@rolecall/protocol';
import { MAX_EXCHANGE_BYTES } from '@rolecall/protocol/limits';
import { type Channel, startWithPipes, startWithTerminal } from './channel.ts';
import type { Login } from './login.ts';
import { OutputBuffer } from './output-buffer.ts';

const WAIT_MS = 10_000;
/** Shorter, because the controller allows only a few requests with input at a time. */
const WAIT_WITH_INPUT_MS = 1_000;

/** A process whose input and output are addressed by offset, so that a repeated request loses and duplicates nothing. */
export class RemoteProcess {
  readonly #channel: Channel;
  readonly #stdout: OutputBuffer;
  readonly #stderr: OutputBuffer;
  readonly #waiters = new Set<() => void>();
  #inputAt = 0;
  #exitCode: number | null = null;
  #error: Error | undefined;

  /** The exit is reported only after `check`, and not at all if that throws. */
  constructor(login: Login, tty: boolean, check = async (): Promise<void> => {}) {
    this.#channel = tty ? startWithTerminal(login) : startWithPipes(login);
    const { child, stdin, stdout, stderr } = this.#channel;
    const notify = () => {
      for (const waiter of this.#waiters) waiter();
    };
    const fail = (error: Error) => {
      this.#error = error;
      notify();
    };
    child.on('error', fail).on('exit', (code, signal) => {
      check().then(() => {
        this.#exitCode = signal === null ? code : 128 + constants.signals[signal];
        notify();
      }, fail);
    });
    this.#stdout = new OutputBuffer(stdout.on('error', fail), notify);
    this.#stderr = new OutputBuffer(stderr.on('error', fail), notify);
    // A process need not read its input. Its exit code reports whether it failed.
    stdin.on('drain', notify).on('error', notify);
  }

  async exchange({ input, stdoutAt, stderrAt, waitFor }: ExchangeRequest): Promise<ExchangeResponse> {
    this.#stdout.discardUpTo(stdoutAt);
    this.#stderr.discardUpTo(stderrAt);
    if (input !== undefined) await this.#write(input);
    const enough = waitFor === 'output' ? 1 : MAX_EXCHANGE_BYTES;
    if (waitFor !== undefined)
      await this.#until(() => this.#hasEnded || this.#buffered >= enough, input ? WAIT_WITH_INPUT_MS : WAIT_MS);
    if (this.#error !== undefined) throw this.#error;
    const stderr = this.#stderr.bytes.subarray(0, MAX_EXCHANGE_BYTES);
    return {
      inputAt: this.#inputAt,
      stdout: this.#stdout.bytes.subarray(0, MAX_EXCHANGE_BYTES - stderr.length).toString('base64'),
      stderr: stderr.toString('base64'),
      exitCode: this.#hasEnded && this.#buffered <= MAX_EXCHANGE_BYTES ? this.#exitCode : null,
    };
  }

  /** Like sshd, this kills nothing: the process may be a package manager. */
  hangUp(): void {
    const { stdin, stdout, stderr } = this.#channel;
    for (const stream of [stdin, stdout, stderr]) stream.destroy();
  }

  get #buffered(): number {
    return this.#stdout.bytes.length + this.#stderr.bytes.length;
  }

  get #hasEnded(): boolean {
    return this.#exitCode !== null && this.#stdout.hasEnded && this.#stderr.hasEnded;
  }

  async #write({ at, bytes, last }: NonNullable<ExchangeRequest['input']>): Promise<void> {
    const { stdin } = this.#channel;
    const hasRoom = () => !stdin.writable || stdin.writableLength <= MAX_EXCHANGE_BYTES;
    await this.#until(() => hasRoom() || this.#buffered >= MAX_EXCHANGE_BYTES, WAIT_WITH_INPUT_MS);
    if (at !== this.#inputAt || (bytes !== '' && !hasRoom())) return;
    const chunk = Buffer.from(bytes, 'base64');
    this.#inputAt += chunk.length;
    if (stdin.writable) stdin.write(chunk);
    if (last) stdin.end();
  }

  async #until(isReady: () => boolean, timeoutMs: number): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    const check = () => void ((this.#error !== undefined || isReady()) && resolve());
    const timer = setTimeout(resolve, timeoutMs);
    this.#waiters.add(check);
    check();
    await promise;
    clearTimeout(timer);
    this.#waiters.delete(check);
  }
}
