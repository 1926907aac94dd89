import { type Client, describeRequest } from '../api/client.ts';
import { anything, type Decoder, isObject } from '../api/decode.ts';
import { hasStatus, isRequestError, ReplyError, type RequestError } from '../api/errors.ts';
import type { Method } from '../api/transport.ts';
import type { Session } from '../session.ts';

const REPOSITORY_IS_BUSY = /concurrent_snapshot_execution|repository_conflict|repository that is currently used/;

/** A client that waits while the cluster is unavailable. It repeats a change only if the server has rejected it. */
export class RetryingClient {
  /** How long the node may fail to respond. With 0, each request gets one short attempt. */
  readonly retryMs: number;
  readonly #session: Session;

  constructor(session: Session, retryMs: number) {
    this.retryMs = retryMs;
    this.#session = session;
  }

  get<T>(path: string, decode: Decoder<T>): Promise<T> {
    return this.json('GET', path, decode);
  }

  async change(method: Method, path: string, body?: object): Promise<void> {
    const reply = await this.json(method, path, anything, body);
    if (!isObject(reply) || reply.acknowledged === false)
      throw new ReplyError(`the cluster did not acknowledge ${describeRequest(method, path)}`);
  }

  json<T>(method: Method, path: string, decode: Decoder<T>, body?: object): Promise<T> {
    const { client, clock, retry, settings } = this.#session;
    if (this.retryMs === 0) return client.json(method, path, decode, { body });
    const start = clock.now();
    return retry(() => client.json(method, path, decode, { body, timeoutMs: 300_000 }), {
      timeout: Math.max(this.retryMs, settings.recoveryMs),
      interval: '2s',
      when: (error) => isRequestError(error) && clock.now() - start < this.#retryLimit(method, error),
    });
  }

  #retryLimit(method: Method, error: RequestError): number {
    if (!(error instanceof ReplyError)) return method === 'GET' ? this.retryMs : 0;
    if (REPOSITORY_IS_BUSY.test(error.body)) return this.#session.settings.recoveryMs;
    return hasStatus(error, 429, 503) ? this.retryMs : 0;
  }
}

export interface SnapshotSession extends Session {
  readonly api: RetryingClient;
}

/** The default outlasts an election. */
export const withRetries = (session: Session, retryMs = 120_000): SnapshotSession => ({
  ...session,
  api: new RetryingClient(session, retryMs),
});

export const withClient = (session: SnapshotSession, client: Client): SnapshotSession =>
  withRetries({ ...session, client }, session.api.retryMs);
