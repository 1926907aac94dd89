import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';

/** The network between one controller and its database. */
export class DatabaseProxy {
  /** The port on loopback that new connections lead to. */
  target: number;
  /** While set, data is dropped, and neither side sees the other close. A connection that has lost data stays silent. */
  isCut = false;
  readonly #url: string;
  readonly #latencyMs: number;
  readonly #sockets = new Set<Socket>();
  readonly #server = createServer({ noDelay: true }, (client) => {
    const server = connect({ host: '127.0.0.1', port: this.target, noDelay: true });
    this.#forward(client, server, this.#latencyMs);
    this.#forward(server, client, 0);
  });

  private constructor(url: string, latencyMs: number) {
    this.#url = url;
    this.#latencyMs = latencyMs;
    this.target = Number(new URL(url).port);
  }

  /** @param latencyMs - Added to each round trip. */
  static async open(url: string, latencyMs = 0): Promise<DatabaseProxy> {
    const proxy = new DatabaseProxy(url, latencyMs);
    await once(proxy.#server.listen(0, '127.0.0.1'), 'listening');
    return proxy;
  }

  get url(): string {
    return Object.assign(new URL(this.#url), { port: (this.#server.address() as AddressInfo).port }).href;
  }

  [Symbol.dispose](): void {
    this.#server.close();
    for (const socket of this.#sockets) socket.destroy();
  }

  #forward(from: Socket, to: Socket, delayMs: number): void {
    let hasLostData = false;
    const pass = (action: () => void): void => {
      hasLostData ||= this.isCut;
      if (hasLostData) return;
      if (delayMs === 0) action();
      else setTimeout(action, delayMs);
    };
    this.#sockets.add(from);
    from.on('error', () => {}).on('data', (data) => pass(() => to.write(data)));
    from.on('close', () => {
      this.#sockets.delete(from);
      pass(() => to.end());
    });
  }
}
