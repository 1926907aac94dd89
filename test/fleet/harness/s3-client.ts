import { createHash, createHmac } from 'node:crypto';
import { Agent, request } from 'node:http';
import { Agent as TlsAgent } from 'node:https';
import type { Fleet } from './fleet.ts';

/** A client for one bucket that fails over between members, like a real application. */
export interface S3Client extends Disposable {
  /** Rejects if no member accepts the write in time. */
  put(key: string, value: string): Promise<void>;
  delete(key: string): Promise<void>;
  /** Returns undefined if the object does not exist. */
  get(key: string): Promise<string | undefined>;
  /** Counts the objects whose key starts with `prefix`. */
  count(prefix: string): Promise<number>;
}

export interface Account {
  readonly user: string;
  readonly password: string;
}

interface Answer {
  readonly status: number;
  readonly body: string;
}

/** Timeout per member, after which the client tries the next one. */
const ATTEMPT_MS = 3_000;
/** Long enough for all members to restart together on a busy machine. */
const OPERATION_MS = 90_000;
/** The 4xx statuses that MinIO's own clients retry (retry.go in minio-go). A server returns 499 while it shuts down. */
const RETRYABLE: readonly number[] = [408, 429, 499];
const PORT = 9000;
const REGION = 'us-east-1';
/** S3's marker for a payload that is not covered by the signature. */
const UNSIGNED = 'UNSIGNED-PAYLOAD';

/** Reads the root account's credentials from a host. */
export async function rootOf(fleet: Fleet, host: string): Promise<Account> {
  const read = async (name: string) => (await fleet.host(host).readFile(`/etc/minio/${name}`)).trim();
  return { user: await read('root-user'), password: await read('root-password') };
}

/** Creates a client that retries each operation for `timeoutMs`. */
export async function s3Client(
  fleet: Fleet,
  hosts: readonly string[],
  bucket: string,
  account: Account,
  timeoutMs = OPERATION_MS,
): Promise<S3Client> {
  const ca = await fleet.host(hosts[0] ?? '').readFile('/etc/minio/certs/CAs/authority.crt');
  const addresses = hosts.map((name) => fleet.host(name).address);
  return clientOf(new TlsAgent({ keepAlive: true, ca }), addresses, bucket, account, timeoutMs);
}

/** Like `s3Client`, but over plain HTTP. */
export function plainS3Client(
  fleet: Fleet,
  hosts: readonly string[],
  bucket: string,
  account: Account,
  timeoutMs = OPERATION_MS,
): S3Client {
  const addresses = hosts.map((name) => fleet.host(name).address);
  return clientOf(new Agent({ keepAlive: true }), addresses, bucket, account, timeoutMs);
}

function clientOf(
  agent: Agent,
  addresses: readonly string[],
  bucket: string,
  account: Account,
  timeoutMs: number,
): S3Client {
  let next = 0;
  const call = async (method: string, key: string, query = '', body = ''): Promise<Answer> => {
    const deadline = performance.now() + timeoutMs;
    for (;;) {
      const address = addresses[next % addresses.length] ?? '';
      const response = await send(agent, account, { address, method, path: `/${bucket}${key}`, query, body }).catch(
        String,
      );
      if (typeof response !== 'string' && response.status < 500 && !RETRYABLE.includes(response.status))
        return response;
      if (performance.now() > deadline)
        throw new Error(typeof response === 'string' ? response : `${response.status}: ${response.body}`);
      next += 1;
      await new Promise((resolve) => setTimeout(resolve, 100));
    }
  };
  const bodyOf = ({ status, body }: Answer): string => {
    if (status === 200 || status === 204) return body;
    throw new Error(`it answered ${status}: ${body.slice(0, 300)}`);
  };
  return {
    put: async (key, value) => void bodyOf(await call('PUT', `/${key}`, '', value)),
    delete: async (key) => void bodyOf(await call('DELETE', `/${key}`)),
    get: async (key) => {
      const response = await call('GET', `/${key}`);
      return response.status === 404 ? undefined : bodyOf(response);
    },
    count: async (prefix) => {
      let found = 0;
      for (let token = ''; ;) {
        const continued = token === '' ? '' : `continuation-token=${encodeURIComponent(token)}&`;
        const page = bodyOf(await call('GET', '', `${continued}list-type=2&prefix=${encodeURIComponent(prefix)}`));
        found += Number(/<KeyCount>(\d+)</.exec(page)?.[1] ?? 0);
        token = /<NextContinuationToken>([^<]+)</.exec(page)?.[1] ?? '';
        if (token === '') return found;
      }
    },
    [Symbol.dispose]: () => agent.destroy(),
  };
}

interface S3Request {
  readonly address: string;
  readonly method: string;
  readonly path: string;
  /** Query string, with its parameters sorted by name as the signature requires. */
  readonly query: string;
  readonly body: string;
}

function send(agent: Agent, account: Account, s3Request: S3Request): Promise<Answer> {
  const { address: host, method, path, query, body } = s3Request;
  return new Promise((resolve, reject) => {
    const options = {
      agent,
      protocol: agent instanceof TlsAgent ? 'https:' : 'http:',
      host,
      port: PORT,
      method,
      path: query === '' ? path : `${path}?${query}`,
      timeout: ATTEMPT_MS,
    };
    const req = request({ ...options, headers: signed(account, s3Request) }, (response) => {
      const chunks: Buffer[] = [];
      response.on('data', (chunk: Buffer) => chunks.push(chunk));
      response.on('error', reject);
      response.on('end', () => resolve({ status: response.statusCode ?? 0, body: Buffer.concat(chunks).toString() }));
    });
    req.on('timeout', () => req.destroy(new Error(`${host} did not answer in time`)));
    req.on('error', reject);
    req.end(body);
  });
}

const hash = (text: string): string => createHash('sha256').update(text).digest('hex');
const hmac = (key: string | Buffer, text: string): Buffer => createHmac('sha256', key).update(text).digest();

/** Returns the request headers, signed with AWS Signature Version 4. */
function signed(
  { user, password }: Account,
  { address, method, path, query }: S3Request,
): Readonly<Record<string, string>> {
  const now = new Date().toISOString().replace(/[:-]|\.\d{3}/g, '');
  const day = now.slice(0, 8);
  const headers = { host: `${address}:${PORT}`, 'x-amz-content-sha256': UNSIGNED, 'x-amz-date': now };
  const names = Object.keys(headers).join(';');
  const lines = Object.entries(headers).map(([name, value]) => `${name}:${value}\n`);
  const canonical = [method, path, query, lines.join(''), names, UNSIGNED].join('\n');
  const scope = `${day}/${REGION}/s3/aws4_request`;
  const key = [REGION, 's3', 'aws4_request'].reduce<Buffer>(hmac, hmac(`AWS4${password}`, day));
  const signature = hmac(key, ['AWS4-HMAC-SHA256', now, scope, hash(canonical)].join('\n')).toString('hex');
  const authorization = `AWS4-HMAC-SHA256 Credential=${user}/${scope}, SignedHeaders=${names}, Signature=${signature}`;
  return { ...headers, authorization };
}
