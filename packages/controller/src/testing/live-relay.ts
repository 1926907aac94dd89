import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import type { Output } from '@rolecall/protocol';
import { type RunningRelay, startRelay } from '../relay/start.ts';
import type { Endpoint, LiveController } from './live-controller.ts';

/** Each relay needs its own address. All of 127.0.0.0/8 is loopback. */
let lastAddress = 0;

/** A real relay on loopback. Hosts enroll and connect through it as they do with a `LiveController`. */
export class LiveRelay implements Endpoint {
  readonly name: string;
  readonly url: string;
  readonly port: number;
  readonly ca: string;
  readonly folder: string;
  joinToken = '';
  readonly #live: LiveController;
  #running: RunningRelay | undefined;

  private constructor(live: LiveController, name: string, port: number) {
    this.#live = live;
    this.name = name;
    this.port = port;
    this.url = `https://127.0.2.${++lastAddress}:${port}`;
    this.ca = live.ca;
    this.folder = join(live.folder, `relay-${name}`);
  }

  static async open(live: LiveController, name: string): Promise<LiveRelay> {
    const relay = new LiveRelay(live, name, await freePort());
    await relay.register();
    await relay.start();
    return relay;
  }

  async register(): Promise<void> {
    const input = { name: this.name, url: this.url, replace: true };
    this.joinToken = (await this.#live.call<Output<'relays.add'>>('relays.add', input)).token;
  }

  async start(cacheBytes = 1024 ** 3): Promise<void> {
    this.#running = await startRelay({ directory: this.folder, token: this.joinToken, cacheBytes, logLevel: 'silent' });
    // A forwarded request waits for the connection to the controller.
    while ((await this.ask('GET', '/')).status === 503) await pause(50);
  }

  async stop(): Promise<void> {
    await this.#running?.close();
  }

  async status(): Promise<Output<'relays.list'>[number] | undefined> {
    return (await this.#live.call<Output<'relays.list'>>('relays.list', {})).find(({ name }) => name === this.name);
  }

  readonly ask: Endpoint['ask'] = (method, path, request) => this.#live.ask(method, this.url + path, request);

  readonly token: Endpoint['token'] = (options) => this.#live.token({ ...options, relay: this.name });
}

async function freePort(): Promise<number> {
  await using server = createServer().listen(0);
  await once(server, 'listening');
  return (server.address() as AddressInfo).port;
}
