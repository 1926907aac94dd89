import { ConnectionError } from '@rolecall/roles/program';
import { tryParseJson } from '../../json.ts';
import { type Decoder, decodeJson, field, isObject, mapOf, text } from './decode.ts';
import { ReplyError } from './errors.ts';
import type { Method, Transport } from './transport.ts';

export interface RequestOptions {
  /** A buffer is sent unchanged, and anything else as JSON. */
  readonly body?: object | undefined;
  readonly timeoutMs?: number;
}

/** The time limits of the role's probes allow for this. */
const DEFAULT_TIMEOUT_MS = 8_000;

/** Escapes a name for a URL or a file name, including `*`. */
export const escapeName = (name: string): string =>
  encodeURIComponent(name).replace(/[!'()*]/g, (mark) => `%${mark.charCodeAt(0).toString(16).toUpperCase()}`);

export const describeRequest = (method: Method, path: string): string => `${method} ${path.split('?', 1)}`;

/** Returns the reasons in an error reply, from the outermost to the cause. */
export function reasonIn(body: string): string {
  const reply = tryParseJson(body);
  const reasons: unknown[] = [];
  for (let error = isObject(reply) && reply.error; isObject(error); error = error.caused_by)
    reasons.push(error.reason ?? error.type);
  return (reasons.join(': ') || body.replace(/\s+/g, ' ')).slice(0, 1500);
}

/** A client for one node. It never repeats a request. */
export class Client {
  readonly url: string;
  readonly #transport: Transport;
  readonly #name: string;

  constructor(transport: Transport, url: string, name = url) {
    this.url = url;
    this.#transport = transport;
    this.#name = name;
  }

  /** Returns a client for another node. */
  at(url: string): Client {
    return new Client(this.#transport, url);
  }

  /** Returns a client that uses only these credentials. */
  as(user: string, password: string): Client {
    return new Client((request) => this.#transport({ ...request, login: `${user}:${password}` }), this.url, this.#name);
  }

  /** Returns the body of the reply. Throws a `ReplyError` for an error status. */
  async send(
    method: Method,
    path: string,
    { body, timeoutMs = DEFAULT_TIMEOUT_MS }: RequestOptions = {},
  ): Promise<Buffer> {
    const failed = `${describeRequest(method, path)} failed on ${this.#name}`;
    const bytes = body === undefined || Buffer.isBuffer(body) ? body : Buffer.from(JSON.stringify(body));
    const reply = await this.#transport({ method, origin: this.url, path, body: bytes, timeoutMs }).catch((cause) => {
      if (!(cause instanceof ConnectionError)) throw cause;
      throw new ConnectionError(`${failed}: ${cause.message}`, { cause, wasSent: cause.wasSent });
    });
    if (reply.status >= 200 && reply.status < 300) return reply.body;
    const error = reply.body.toString();
    throw new ReplyError(`${failed} with status ${reply.status}: ${reasonIn(error)}`, reply.status, error);
  }

  async json<T>(method: Method, path: string, decode: Decoder<T>, options?: RequestOptions): Promise<T> {
    return decodeJson(await this.send(method, path, options), decode, `the reply to ${describeRequest(method, path)}`);
  }

  get<T>(path: string, decode: Decoder<T>, options?: RequestOptions): Promise<T> {
    return this.json('GET', path, decode, options);
  }

  /** Returns the words in each row of a `_cat` table. */
  async table(path: string, options?: RequestOptions): Promise<readonly (readonly string[])[]> {
    const lines = (await this.send('GET', path, options)).toString().split('\n');
    return lines.map((line) => line.match(/\S+/g)).filter((words) => words !== null);
  }
}

/** Minimal builds do not serve "/". */
export async function runningVersion(client: Pick<Client, 'get'>): Promise<string> {
  const nodes = await client.get(
    '/_nodes/_local/http?filter_path=nodes.*.version',
    field('nodes', mapOf(field('version', text))),
  );
  return text([...nodes.values()][0], "the node's version");
}
