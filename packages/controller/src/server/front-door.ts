import type { IncomingMessage, RequestListener, ServerResponse } from 'node:http';
import type { Duplex } from 'node:stream';
import { z } from 'zod';
import type { Cluster } from '../contract/cluster.ts';
import { refuseUpgrade } from './http/refuse-upgrade.ts';
import { sendJson } from './http/respond.ts';
import type { UpgradeListener } from './upgrades.ts';

/** The response of `/health/leader`. `url` and `version` are sent only on the local socket. */
export const LeaderHealth = z.strictObject({
  leader: z.boolean(),
  url: z.string().optional(),
  version: z.string().optional(),
});

export interface Routes {
  readonly request: RequestListener;
  readonly upgrade: UpgradeListener;
}

/** Passes requests to the leader's routes while this controller leads, and otherwise answers as a standby. */
export class FrontDoor {
  cluster: Cluster | undefined;
  /** Lets `controller install` check this process, whereas `status` would describe the leader. */
  identity: { readonly url: string; readonly version: string } | undefined;
  #routes: Routes | undefined;
  readonly #responses = new Set<ServerResponse>();
  readonly #websockets = new Set<Duplex>();

  readonly request: RequestListener = (request, response) => {
    for (const [name, value] of Object.entries(this.#headers())) response.setHeader(name, value);
    const routes = this.#routes;
    const isLocal = !('encrypted' in request.socket);
    if (request.url?.split('?')[0] === '/health/leader')
      return sendJson(response, routes ? 200 : 503, {
        leader: routes !== undefined,
        ...(isLocal && this.identity),
      } satisfies z.infer<typeof LeaderHealth>);
    if (routes !== undefined) {
      this.#responses.add(response.once('close', () => this.#responses.delete(response)));
      routes.request(request, response);
    } else if (this.cluster === undefined) response.writeHead(503).end();
    else sendJson(response, 503, { error: { code: 'standby', message: this.#refusal() } });
  };

  readonly upgrade: UpgradeListener = (request, socket, head) => {
    if (this.#routes === undefined) return refuseUpgrade(socket, 503, this.#refusal(), this.#headers());
    this.#websockets.add(socket.once('close', () => this.#websockets.delete(socket)));
    this.#routes.upgrade(request, socket, head);
  };

  /** Returns the requests that have not been answered completely. */
  pending(): readonly IncomingMessage[] {
    return [...this.#responses].map(({ req }) => req);
  }

  open(routes: Routes): void {
    this.#routes = routes;
  }

  /** Drops the pending requests, so that their clients look for the next leader. */
  close(): void {
    this.#routes = undefined;
    for (const response of this.#responses) response.destroy();
  }

  dropWebsockets(): void {
    for (const socket of this.#websockets) socket.destroy();
  }

  #headers(): Readonly<Record<string, string>> {
    if (this.cluster === undefined) return {};
    const controllers = { 'rolecall-controllers': this.cluster.addresses().join(',') };
    return this.#routes
      ? controllers
      : { ...controllers, 'rolecall-standby': '1', 'rolecall-leader': this.#leaderUrl() ?? '' };
  }

  #leaderUrl(): string | undefined {
    return this.cluster?.members().find(({ state }) => state === 'leader')?.url;
  }

  #refusal(): string {
    if (this.cluster === undefined) return 'the controller is starting.';
    const leader = this.#leaderUrl();
    return `this controller is a standby. ${leader === undefined ? 'No leader is known.' : `The leader is ${leader}`}`;
  }
}
