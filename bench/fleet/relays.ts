import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, existsSync, openSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import type { Controller } from './controller.ts';

const PROGRAM = join(import.meta.dirname, '../../packages/controller/bin/controller.js');
const START_TIMEOUT_MS = 120_000;

/** Runs `controller relay` in a child process, on its own loopback address and on a port above the controller's. */
export class Relay {
  readonly name: string;
  readonly url: string;
  readonly #controller: Pick<Controller, 'call'>;
  readonly #data: string;
  #process: ChildProcess | undefined;

  constructor(controller: Pick<Controller, 'call' | 'port'>, folder: string, number: number) {
    this.name = `relay-${number}`;
    this.url = `https://127.0.2.${number}:${controller.port + number}`;
    this.#controller = controller;
    this.#data = join(folder, this.name);
  }

  /** Starts the relay, and waits until it is connected. */
  async start(): Promise<void> {
    const { name, url } = this;
    const hasJoined = existsSync(join(this.#data, 'relay/relay.json'));
    const added = hasJoined ? undefined : await this.#controller.call('relays.add', { name, url, replace: true });
    const log = openSync(`${this.#data}.log`, 'a');
    this.#process = spawn(process.execPath, [PROGRAM, '--data', this.#data, 'relay'], {
      stdio: ['ignore', log, log],
      env: { ...process.env, ROLECALL_RELAY_TOKEN: added?.token },
    });
    closeSync(log);
    await this.connected();
  }

  async connected(): Promise<void> {
    const end = performance.now() + START_TIMEOUT_MS;
    while (performance.now() < end && this.#process?.exitCode === null) {
      const relays = await this.#controller.call('relays.list', {});
      if (relays.some(({ name, state }) => name === this.name && state === 'connected')) return;
      await pause(250);
    }
    throw new Error(`${this.name} did not connect: see ${this.#data}.log`);
  }

  async kill(): Promise<void> {
    if (this.#process?.kill('SIGKILL')) await once(this.#process, 'exit');
  }
}
