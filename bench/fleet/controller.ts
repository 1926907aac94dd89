import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, existsSync, mkdirSync, openSync, readFileSync } from 'node:fs';
import { request } from 'node:http';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import type { ApiMethod, Input, Output } from '@rolecall/protocol';
import { readProcessMetrics } from '../process-metrics.ts';
import { queryBenchProcess } from './ask-process.ts';
import { processorTimeOf } from './processor-time.ts';

const PROGRAM = 'packages/controller/bin/controller.js';
const INSIDE = join(import.meta.dirname, 'preload.ts');
const START_TIMEOUT_MS = 300_000;
/** Timeout for one CLI command, in seconds. */
const COMMAND_TIMEOUT_S = 900;

/** Result of a CLI command. */
export interface Ran {
  readonly code: number | null;
  readonly seconds: number;
  /** CPU time used by the controller and its child processes during the command, in milliseconds. */
  readonly controllerMs: number;
  readonly stdout: string;
  /** The tail of stderr. */
  readonly said: string;
}

export interface ControllerSetup {
  /** A PostgreSQL URL. */
  readonly database?: string | undefined;
  /** The source tree to run. The default is this one. */
  readonly tree?: string | undefined;
}

/** Runs `controller serve` in a child process, and CLI commands against it. */
export class Controller {
  readonly port: number;
  readonly #folder: string;
  readonly #data: string;
  readonly #database: string | undefined;
  readonly #tree: string;
  #process: ChildProcess | undefined;

  constructor(
    folder: string,
    port: number,
    { database, tree = join(import.meta.dirname, '../..') }: ControllerSetup = {},
  ) {
    this.#database = database;
    this.#tree = tree;
    this.port = port;
    this.#folder = folder;
    this.#data = join(folder, 'data');
    mkdirSync(this.#data, { recursive: true });
  }

  /** The CA certificate, in PEM. */
  get ca(): string {
    return readFileSync(join(this.#data, 'ca/ca.crt'), 'utf8');
  }

  /** Starts the controller and waits until it responds. */
  async start(tree = this.#tree): Promise<void> {
    const log = openSync(join(this.#folder, 'serve.log'), 'a');
    const args = ['--expose-gc', '--import', INSIDE, join(tree, PROGRAM), '--data', this.#data, 'serve'];
    this.#process = spawn(process.execPath, [...args, '--port', String(this.port), '--advertise', '127.0.0.1'], {
      stdio: ['ignore', log, log],
      env: { ...process.env, BENCH_INSIDE: this.#inside, ROLECALL_DATABASE: this.#database },
    });
    closeSync(log);
    const end = performance.now() + START_TIMEOUT_MS;
    while (performance.now() < end && this.#process.exitCode === null) {
      if (
        await this.call('locks.list', {}).then(
          () => true,
          ({ message }: Error) => message.includes('is a standby'),
        )
      )
        return;
      await pause(25);
    }
    throw new Error(`the controller did not start: see ${join(this.#folder, 'serve.log')}`);
  }

  async end(signal: 'SIGTERM' | 'SIGKILL'): Promise<void> {
    const running = this.#process;
    if (running === undefined || running.exitCode !== null || running.signalCode !== null) return;
    running.kill(signal);
    await once(running, 'exit');
  }

  signal(signal: 'SIGSTOP' | 'SIGCONT'): void {
    this.#process?.kill(signal);
  }

  get cpuMs(): number {
    return processorTimeOf(this.#process?.pid ?? 0);
  }

  /** The controller's highest resident memory so far, in bytes. */
  get peakMemory(): number {
    return Number(/^VmHWM:\s+(\d+)/m.exec(readFileSync(`/proc/${this.#process?.pid}/status`, 'utf8'))?.[1]) * 1024;
  }

  /** Returns the controller's anonymous memory after garbage collection, in bytes. */
  async memory(): Promise<number> {
    await this.inside('/memory');
    return readProcessMetrics(this.#process?.pid ?? 0).anonymous;
  }

  /** See preload.ts. */
  inside<T>(path: string): Promise<T> {
    return queryBenchProcess<T>(this.#inside, path);
  }

  /** Calls an API method over the local socket, as the CLI does. */
  call<V extends ApiMethod>(method: V, input: Input<V>, timeoutMs = 120_000): Promise<Output<V>> {
    const file = join(this.#data, 'operator.token');
    const authorization = `Bearer ${existsSync(file) ? readFileSync(file, 'utf8').trim() : ''}`;
    const body = JSON.stringify(input);
    return new Promise((resolve, reject) => {
      const headers = { authorization, 'content-type': 'application/json', 'content-length': Buffer.byteLength(body) };
      const socketPath = join(this.#data, 'control.sock');
      const options = { socketPath, method: 'POST', path: `/api/${method}`, headers, timeout: timeoutMs, agent: false };
      const outgoing = request(options, (response) => {
        const chunks: Buffer[] = [];
        response.on('data', (chunk: Buffer) => chunks.push(chunk));
        response.on('error', reject);
        response.on('end', () => {
          const text = Buffer.concat(chunks).toString('utf8');
          if (response.statusCode === 200) resolve(JSON.parse(text) as Output<V>);
          else reject(new Error(`${method} returned ${response.statusCode}: ${text}`));
        });
      });
      outgoing.on('timeout', () => outgoing.destroy(new Error(`${method} timed out after ${timeoutMs} ms`)));
      outgoing.on('error', reject);
      outgoing.end(body);
    });
  }

  /** Runs a CLI command with a timeout. */
  async run(args: readonly string[]): Promise<Ran> {
    const before = this.cpuMs;
    const start = performance.now();
    const child = spawn(process.execPath, [join(this.#tree, PROGRAM), '--data', this.#data, ...args], {
      stdio: ['ignore', 'pipe', 'pipe'],
      env: { ...process.env, XDG_CACHE_HOME: join(this.#folder, 'cache') },
      timeout: COMMAND_TIMEOUT_S * 1_000,
    });
    const chunks: Buffer[] = [];
    let stderr = '';
    child.stdout.on('data', (chunk: Buffer) => chunks.push(chunk));
    child.stderr.setEncoding('utf8');
    child.stderr.on('data', (chunk: string) => {
      stderr = (stderr + chunk).slice(-2_000);
    });
    const [code] = (await once(child, 'close')) as [number | null];
    const seconds = (performance.now() - start) / 1_000;
    const stdout = Buffer.concat(chunks).toString('utf8');
    return { code, seconds, controllerMs: this.cpuMs - before, stdout, said: stderr.trim() };
  }

  get #inside(): string {
    return join(this.#folder, 'controller.sock');
  }
}
