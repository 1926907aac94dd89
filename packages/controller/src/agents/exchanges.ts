import { setTimeout as sleep } from 'node:timers/promises';
import { decode, type ExchangeRequest, ExchangeResponse, type HostName } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { REVISION_OF_EXCHANGES } from '@rolecall/protocol/limits';
import { whyOffline } from '../contract/why-offline.ts';
import type { AgentHub } from './hub/hub.ts';

/** Per host. More could overflow the connection's send queue when many hosts delegate to one. */
const MAX_UPLOADS = 16;
const START_TIMEOUT_MS = 30_000;
const START_POLL_MS = 25;

interface Worker {
  readonly name: string;
  readonly code: string;
}

/** Forwards requests to processes on hosts, and starts a host's worker when it is needed. Stores nothing. */
export class Exchanges {
  readonly #hub: AgentHub;
  readonly #uploads = new Map<HostName, number>();
  readonly #starting = new Map<HostName, Promise<void>>();
  #worker: Promise<Worker> | undefined;

  constructor(hub: AgentHub) {
    this.#hub = hub;
  }

  /** @throws ControllerError `offline` or `busy` if the request was not sent; `unreachable` or `no_answer` if it may have been */
  async exchange(run: string, host: HostName, request: ExchangeRequest): Promise<ExchangeResponse> {
    const revision = this.#hub.revisionOf(host);
    if (revision === undefined) throw new ControllerError('offline', whyOffline(this.#hub, host));
    if (revision < REVISION_OF_EXCHANGES) return { failure: 'the agent is too old; run: controller hosts upgrade' };
    const weight = request.input === undefined ? 0 : 1;
    try {
      if (this.#countUploads(host, weight) > MAX_UPLOADS)
        throw new ControllerError('busy', `too many uploads to ${host}`);
      // The prefix keeps one run away from the processes of another.
      return await this.#forward(host, { ...request, process: `${run}/${request.process}` });
    } finally {
      this.#countUploads(host, -weight);
    }
  }

  #countUploads(host: HostName, change: number): number {
    const count = (this.#uploads.get(host) ?? 0) + change;
    if (count === 0) this.#uploads.delete(host);
    else this.#uploads.set(host, count);
    return count;
  }

  async #forward(host: HostName, request: ExchangeRequest): Promise<ExchangeResponse> {
    this.#worker ??= import('@rolecall/agent/build').then(({ buildExchangeWorker }) => buildExchangeWorker());
    const worker = await this.#worker;
    const send = () => this.#hub.exchange(host, { worker: worker.name, body: JSON.stringify(request), start: false });
    let body = await send();
    if (body === '') {
      if (!this.#starting.has(host))
        this.#starting.set(
          host,
          this.#start(host, worker).finally(() => this.#starting.delete(host)),
        );
      await this.#starting.get(host);
      body = await send();
    }
    const decoded = decode(ExchangeResponse, body);
    return decoded.ok ? decoded.message : { failure: 'the worker stopped, and the result of the command is unknown' };
  }

  async #start(host: HostName, { name: worker, code }: Worker): Promise<void> {
    const error = await this.#hub.exchange(host, { worker, body: code, start: true });
    const deadline = performance.now() + START_TIMEOUT_MS;
    while (error === '' && performance.now() < deadline) {
      await sleep(START_POLL_MS);
      if ((await this.#hub.exchange(host, { worker, body: '{}', start: false })) !== '') return;
    }
    throw new ControllerError(
      'offline',
      `the worker for Ansible did not start on ${host}: ${error.slice(0, 2_000) || 'timed out'}`,
      {
        hint: "see the host's log: journalctl -u 'rolecall-ansible-*'",
      },
    );
  }
}
