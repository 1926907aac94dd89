import type { ExchangeRequest, ExchangeResponse } from '@rolecall/protocol';
import type { FilterGuard } from '../../host/packet-filter/guard.ts';
import { loginOf } from './login.ts';
import { RemoteProcess } from './remote-process.ts';

/** Longer than a caller keeps trying to reconnect. */
const ABANDONED_MS = 120_000;
const MAX_PROCESSES = 20_000;

/** The processes of all runs on this host. Ended ones are kept for a while, in case their last response was lost. */
export class Processes {
  readonly #entries = new Map<string, { readonly started: Promise<RemoteProcess>; readonly expiry: NodeJS.Timeout }>();
  readonly #guard: FilterGuard | undefined;

  constructor(guard?: FilterGuard) {
    this.#guard = guard;
  }

  get isEmpty(): boolean {
    return this.#entries.size === 0;
  }

  async exchange(request: ExchangeRequest): Promise<ExchangeResponse> {
    const { process: id, start } = request;
    if (start !== undefined && !this.#entries.has(id)) {
      if (this.#entries.size >= MAX_PROCESSES) return { failure: 'too many commands in two minutes: use fewer forks' };
      const started = this.#start(start);
      this.#entries.set(id, { started, expiry: setTimeout(() => this.#hangUp(id), ABANDONED_MS).unref() });
    }
    if (request.hangUp) await this.#hangUp(id);
    const entry = this.#entries.get(id);
    if (entry === undefined) return { failure: 'the connection was lost, and the result of the command is unknown' };
    entry.expiry.refresh();
    return (await entry.started).exchange(request);
  }

  async #start({ user, command, tty, mayDisconnect }: NonNullable<ExchangeRequest['start']>): Promise<RemoteProcess> {
    const [login, check] = await Promise.all([
      loginOf(user, command),
      mayDisconnect ? undefined : this.#guard?.watch(),
    ]);
    return new RemoteProcess(login, tty, check);
  }

  async #hangUp(id: string): Promise<void> {
    const entry = this.#entries.get(id);
    this.#entries.delete(id);
    clearTimeout(entry?.expiry);
    (await entry?.started.catch(() => undefined))?.hangUp();
  }
}
