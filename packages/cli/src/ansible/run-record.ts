import { setTimeout as sleep } from 'node:timers/promises';
import type { AnsibleResult, Input, RunId } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { type Client, RefusedError } from '../client/client.ts';
import { type CallbackMessage, type ResolveHost, withHostNames } from './callback-messages.ts';
import { runTitle } from './run-title.ts';

const REPORT_INTERVAL_MS = 1_000;
const RESULTS_PER_REPORT = 100;
/** With more unsent results than this, Ansible waits for the controller. */
const MAX_PENDING = 1_000;
/** The controller gives up on a silent run after the same time. */
const RETRY_MS = 60_000;

type Recap = Input<'ansible.finish'>['recap'];

export interface RunRecordOptions {
  readonly program: string;
  readonly args: readonly string[];
  readonly resolve: ResolveHost;
  readonly overrideWindow?: string | undefined;
}

/** Starts a run on the controller. The caller must `finish` it. */
export async function openRunRecord(
  client: Client,
  { program, args, resolve, overrideWindow }: RunRecordOptions,
): Promise<RunRecord> {
  const { run } = await client.call('ansible.start', { title: runTitle(program, args), overrideWindow });
  return new RunRecord(client, run, resolve);
}

/** Forwards Ansible's progress to the controller, and keeps the run alive there. */
export class RunRecord {
  readonly run: RunId;
  readonly #stop = new AbortController();
  /** Aborted with an error when Ansible must stop, because the run was cancelled, refused or lost. */
  readonly cancelled: AbortSignal = this.#stop.signal;
  readonly #client: Client;
  readonly #resolve: ResolveHost;
  readonly #pending: AnsibleResult[] = [];
  readonly #timer = setInterval(() => void this.#flush(), REPORT_INTERVAL_MS).unref();
  #sent = 0;
  #recap: Recap;
  #flushing: Promise<void> | undefined;

  constructor(client: Client, run: RunId, resolve: ResolveHost) {
    this.#resolve = resolve;
    this.#client = client;
    this.run = run;
  }

  /** Stops Ansible because of an error that it would only print as a warning, and rethrows it. */
  readonly abort = (error: unknown): never => {
    this.#stop.abort(error);
    throw error;
  };

  /** Handles a message from the callback plugin, and returns the reply. */
  readonly receive = async (message: unknown): Promise<{ readonly stop: boolean }> => {
    const { hosts, result, recap } = await withHostNames(message as CallbackMessage, this.#resolve).catch(this.abort);
    // A recap counts only if no further playbook starts after it.
    this.#recap = recap;
    if (hosts !== undefined) {
      const reserve = () => this.#client.call('ansible.reserve', { run: this.run, hosts });
      await this.#retry(reserve).catch((error: unknown) => this.#stop.abort(error));
    }
    if (result !== undefined && this.#pending.push(result) > MAX_PENDING) await this.#flush();
    return { stop: this.cancelled.aborted };
  };

  /** Rejects if the record is incomplete for a reason that `cancelled` had not already given. */
  async finish(exitCode: number): Promise<void> {
    clearInterval(this.#timer);
    const wasStopped = this.cancelled.aborted;
    try {
      await this.#flushing;
      if (this.#pending.length > 0) await this.#report();
      await this.#retry(() => this.#client.call('ansible.finish', { run: this.run, exitCode, recap: this.#recap }));
    } catch (error) {
      if (!wasStopped) throw error;
    }
  }

  #flush(): Promise<void> {
    this.#flushing ??= this.#report()
      .catch((error: unknown) => this.#stop.abort(error))
      .finally(() => {
        this.#flushing = undefined;
      });
    return this.#flushing;
  }

  async #report(): Promise<void> {
    do {
      const input = { run: this.run, offset: this.#sent, results: this.#pending.slice(0, RESULTS_PER_REPORT) };
      const { cancelled } = await this.#retry(() => this.#client.call('ansible.report', input));
      this.#sent += this.#pending.splice(0, input.results.length).length;
      if (cancelled) this.#stop.abort(new ControllerError('cancelled', `run ${this.run} was cancelled`));
    } while (this.#pending.length > 0);
  }

  async #retry<T>(call: () => Promise<T>): Promise<T> {
    for (const deadline = performance.now() + RETRY_MS; ; await sleep(REPORT_INTERVAL_MS)) {
      try {
        return await call();
      } catch (error) {
        if (error instanceof RefusedError || this.cancelled.aborted || performance.now() > deadline) throw error;
      }
    }
  }
}
