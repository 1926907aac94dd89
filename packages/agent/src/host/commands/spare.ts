import { randomBytes } from 'node:crypto';
import { mkdirSync } from 'node:fs';
import { createServer, type Server, type Socket } from 'node:net';
import { dirname } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Folders, sparePlacesOf } from './places.ts';
import { type RunnerWords, startSpareUnit } from './unit.ts';

/** A spare that gets no command ends after this time: it holds memory, and has the limits that systemd gave units at its start. */
const IDLE_MS = 5_000;
/** A runner takes its request within milliseconds; on a machine that swaps it may take long. */
const TAKE_MS = 60_000;

/**
 * A runner that is started before its command is known, so that the command does not wait for systemd and Node. It connects to a socket and
 * waits for the folder of a request. It runs one command at most, and ends when the connection closes without one, also where the agent dies.
 */
export class Spare {
  readonly unit: string;
  readonly #server: Server = createServer();
  /** The runner's connection, or undefined if it never connected. */
  readonly #connection = Promise.withResolvers<Socket | undefined>();
  readonly #closed = Promise.withResolvers<true>();
  readonly #idle = setTimeout(() => this.dismiss(), IDLE_MS);
  #isOver = false;

  constructor(folders: Folders, runner: RunnerWords) {
    const places = sparePlacesOf(randomBytes(16).toString('hex'), folders);
    this.unit = places.unit;
    this.#server.on('error', () => this.dismiss()).once('connection', (socket) => this.#accept(socket));
    try {
      mkdirSync(dirname(places.socket), { recursive: true, mode: 0o700 });
    } catch {
      // Listening fails then, and the command gets a runner of its own.
    }
    this.#server.listen(places.socket, async () => {
      if ((await startSpareUnit(places, runner)) !== undefined) this.dismiss();
    });
  }

  /** Whether it has ended or failed to start. */
  get isOver(): boolean {
    return this.#isOver;
  }

  /**
   * Sends the runner the folder of its request. Returns true once the runner has taken the request or is gone, and false on a timeout.
   */
  async give(folder: string): Promise<boolean> {
    const socket = await this.#connection.promise;
    clearTimeout(this.#idle);
    if (socket === undefined || this.#isOver) return true;
    socket.write(`${folder}\n`);
    return Promise.race([this.#closed.promise, sleep(TAKE_MS, false, { ref: false })]).finally(() => socket.destroy());
  }

  #accept(socket: Socket): void {
    this.#server.close();
    socket.on('error', () => {}).resume();
    socket.once('close', () => {
      this.dismiss();
      this.#closed.resolve(true);
    });
    this.#connection.resolve(socket);
  }

  /** Ends it without a command. */
  dismiss(): void {
    if (this.#isOver) return;
    this.#isOver = true;
    clearTimeout(this.#idle);
    this.#server.close();
    this.#connection.resolve(undefined);
    void this.#connection.promise.then((socket) => socket?.end());
  }
}
