import { Agent, request } from 'node:https';
import { join } from 'node:path';
import { bundleSite } from '@rolecall/compiler/bundle-site';
import type {
  ApiMethod,
  Fault,
  Grant,
  Input,
  Output,
  RunEvent,
  RunId,
  Sha256,
  StoredEvent,
  ToAgent,
} from '@rolecall/protocol';
import { isOkOrChanged } from '@rolecall/protocol/ok-or-changed';
import { enrolled } from '../../packages/controller/src/testing/live-agent.ts';
import { LiveController } from '../../packages/controller/src/testing/live-controller.ts';
import { LiveHost } from '../browser/live-host.ts';

export const STAGING = 'label.env = staging';

export type HostName = 'staging-1' | 'prod-1';

export interface Response {
  readonly text: string;
  readonly error: Fault | undefined;
}

/** A real controller with a simulated staging host (10.0.0.1), a production host (10.0.0.2), and an offline `prod-spare`. */
export class Environments {
  readonly controller: LiveController;
  readonly hosts: Readonly<Record<HostName, LiveHost>>;
  readonly #connections: Agent;

  private constructor(controller: LiveController, hosts: Environments['hosts']) {
    this.controller = controller;
    this.hosts = hosts;
    this.#connections = new Agent({ keepAlive: true, ca: controller.ca });
  }

  static async open(options: Parameters<typeof LiveController.open>[0] = {}): Promise<Environments> {
    const controller = await LiveController.open(options);
    const staging = await LiveHost.open(controller, 'staging-1', 1);
    const production = await LiveHost.open(controller, 'prod-1', 2);
    await enrolled(controller, 'prod-spare');
    for (const host of [staging, production]) {
      host.agent.behaviour.answer = () => ({ is: 'value', value: { exitCode: 0, stdout: '', stderr: '' } });
    }
    const environments = new Environments(controller, { 'staging-1': staging, 'prod-1': production });
    await environments.call('hosts.label', { host: 'staging-1', set: { env: 'staging' }, remove: [] });
    await environments.call('hosts.label', { host: 'prod-1', set: { env: 'production' }, remove: [] });
    await environments.takeMessages();
    return environments;
  }

  async close(): Promise<void> {
    this.#connections.destroy();
    await this.controller.close();
  }

  /** Calls a method, as the owner by default. The endless stream of `hosts.follow` is cut after its first full list. */
  send(method: ApiMethod, input: unknown, token = this.controller.operator): Promise<Response> {
    const options = { method: 'POST', agent: this.#connections, headers: { authorization: `Bearer ${token}` } };
    return new Promise((resolve, reject) => {
      const sent = request(`${this.controller.url}/api/${method}`, options, (response) => {
        let text = '';
        response.setEncoding('utf8').on('data', (chunk: string) => {
          text += chunk;
          if (method === 'hosts.follow' && text.includes('"whole"')) response.destroy();
        });
        response.on('close', () =>
          resolve({
            text,
            error: response.statusCode === 200 ? undefined : (JSON.parse(text) as { error: Fault }).error,
          }),
        );
      });
      sent.on('error', reject).end(JSON.stringify(input));
    });
  }

  /** Calls a method that returns one document. Rejects with the error's message and hint. */
  async call<V extends ApiMethod>(method: V, input: unknown, token?: string): Promise<Output<V>> {
    const { text, error } = await this.send(method, input, token);
    if (error !== undefined) throw new Error(`${error.message} (${error.hint})`);
    return JSON.parse(text) as Output<V>;
  }

  async token(name: string, ...grants: readonly Grant[]): Promise<string> {
    return (await this.call('tokens.create', { name, grants, ttlMs: null })).token;
  }

  /** Uploads one of the sites in `sites/`. */
  async upload(site: string, parameters: Readonly<Record<string, string>> = {}): Promise<Sha256> {
    const bundled = await bundleSite(join(import.meta.dirname, `sites/${site}.ts`), parameters);
    if (!bundled.ok) throw new Error(JSON.stringify(bundled.findings));
    const headers = { authorization: `Bearer ${this.controller.operator}` };
    await this.controller.ask('PUT', `/blobs/${bundled.hash}`, { headers, body: await bundled.content() });
    return bundled.hash;
  }

  /** Waits for a run to finish, and returns its events. */
  async events(run: RunId, token?: string): Promise<readonly RunEvent[]> {
    const { text, error } = await this.send('runs.events', { run, after: 0, follow: true }, token);
    if (error !== undefined) throw new Error(error.message);
    return text
      .trim()
      .split('\n')
      .map((line) => (JSON.parse(line) as StoredEvent).body);
  }

  /** Starts a run and waits for it. Rejects if it fails. */
  async run(start: Input<'runs.start'>, token?: string): Promise<RunId> {
    const { run } = await this.call('runs.start', start, token);
    await this.succeeded(run);
    return run;
  }

  async succeeded(run: RunId): Promise<void> {
    const events = await this.events(run);
    const last = events.at(-1);
    if (last?.event === 'finished' && isOkOrChanged(last.outcome)) return;
    throw new Error(events.flatMap((event) => ('fault' in event && event.fault?.message) || []).join('; '));
  }

  plan(bundle: Sha256, token?: string, overrides: Partial<Input<'runs.start'>> = {}): Promise<RunId> {
    return this.run(planRequest(bundle, overrides), token);
  }

  async apply(bundle: Sha256, token?: string, overrides: Partial<Input<'runs.start'>> = {}): Promise<RunId> {
    const plan = await this.plan(bundle, token, overrides);
    return this.run(planRequest(bundle, { ...overrides, mode: 'apply', plan }), token);
  }

  /**
   * Returns the messages that each host received since the last call. A round trip first ensures that none is still in
   * flight.
   */
  async takeMessages(): Promise<Readonly<Record<HostName, readonly ToAgent[]>>> {
    const ask = { ask: 'unit', name: 'round-trip' };
    await this.send('query.live', { where: '*', ask, select: [], timeoutMs: 60_000 });
    const take = (host: HostName) =>
      this.hosts[host].received.splice(0).filter((message) => !JSON.stringify(message).includes(ask.name));
    return { 'staging-1': take('staging-1'), 'prod-1': take('prod-1') };
  }
}

export const planRequest = (bundle: Sha256, overrides: Partial<Input<'runs.start'>> = {}): Input<'runs.start'> => ({
  ...{ mode: 'plan', intent: { is: 'converge' }, bundle, limit: null },
  ...{ plan: null, resumes: null, expects: null, simulate: false, ...overrides },
});
