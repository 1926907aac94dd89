import type { IncomingMessage } from 'node:http';
import { Agent, request } from 'node:https';
import { text } from 'node:stream/consumers';
import type { ApiMethod, Output, RunEvent, RunId, StoredEvent } from '@rolecall/protocol';
import type { LiveController } from '../../packages/controller/src/testing/live-controller.ts';

/** Calls a controller's API as its owner. It reuses its connection, because a handshake costs more than most calls. */
export class Client {
  readonly #url: string;
  readonly #authorization: string;
  readonly #agent: Agent;

  constructor({ url, operator, ca }: LiveController) {
    this.#url = url;
    this.#authorization = `Bearer ${operator}`;
    this.#agent = new Agent({ keepAlive: true, ca });
  }

  async send(method: string, path: string, body: string | Uint8Array = '', headers = {}): Promise<string> {
    const options = { method, agent: this.#agent, headers: { authorization: this.#authorization, ...headers } };
    const response = await new Promise<IncomingMessage>((resolve, reject) =>
      request(this.#url + path, options, resolve)
        .on('error', reject)
        .end(body),
    );
    const content = await text(response);
    if ((response.statusCode ?? 500) >= 300) throw new Error(`${path}: ${content}`);
    return content;
  }

  async call<V extends ApiMethod>(method: V, input: object = {}): Promise<Output<V>> {
    return JSON.parse(await this.send('POST', `/api/${method}`, JSON.stringify(input)));
  }

  /** With `follow`, waits for the run to finish. */
  async events(run: RunId, follow = true): Promise<readonly RunEvent[]> {
    const lines = await this.send('POST', '/api/runs.events', JSON.stringify({ run, after: 0, follow }));
    return lines
      .split('\n')
      .filter(Boolean)
      .map((line) => (JSON.parse(line) as StoredEvent).body);
  }

  close(): void {
    this.#agent.destroy();
  }
}
