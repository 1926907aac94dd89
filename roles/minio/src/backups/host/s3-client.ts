import { createHmac, hash } from 'node:crypto';
import { Agent } from 'node:https';
import { ConnectionError, ProgramError } from '@rolecall/roles/program';
import { encodePath, percentEncode, type Response, send, textOf } from './http.ts';
import type { Body, Headers } from './model.ts';
import { textIn } from './s3-replies.ts';

export interface Connection {
  readonly url: string;
  readonly accessKey: string;
  readonly secretKey: string;
  readonly region: string;
  readonly authority: string | undefined;
}

interface S3Request {
  readonly path: string;
  readonly query?: Headers;
  readonly headers?: Headers;
  /** Makes it a PUT request. */
  readonly body?: Body;
}

/** Returns undefined if a GET request finds no such bucket or key. */
export type S3Client = <T>(request: S3Request, use: (response: Response) => Promise<T>) => Promise<T | undefined>;

const UNSIGNED = 'UNSIGNED-PAYLOAD';
const sorted = (fields: Headers) => Object.entries(fields).sort(([left], [right]) => (left < right ? -1 : 1));
const hmac = (key: Buffer, text: string): Buffer => createHmac('sha256', key).update(text).digest();

/** Signature Version 4. aws4fetch builds on `Headers`, which cannot hold the UTF-8 that MinIO accepts in metadata. */
function sign({ url, accessKey, secretKey, region }: Connection, request: S3Request) {
  const date = new Date().toISOString().replace(/[-:]|\.\d+/g, '');
  const { host, hostname, port, protocol } = new URL(url);
  const [method, path] = [request.body ? 'PUT' : 'GET', encodePath(request.path)];
  const query = sorted(request.query ?? {})
    .map((pair) => pair.map(percentEncode).join('='))
    .join('&');
  const fields = sorted({ ...request.headers, host, 'x-amz-date': date, 'x-amz-content-sha256': UNSIGNED });
  const names = fields.map(([name]) => name).join(';');
  const lines = fields.map(([name, value]) => `${name}:${value.match(/\P{White_Space}+/gu)?.join(' ') ?? ''}`);
  const canonical = [method, path, query, ...lines, '', names, UNSIGNED].join('\n');
  const scope = [date.slice(0, 8), region, 's3', 'aws4_request'];
  const key = scope.reduce<Buffer>(hmac, Buffer.from(`AWS4${secretKey}`));
  const signature = hmac(key, ['AWS4-HMAC-SHA256', date, scope.join('/'), hash('sha256', canonical)].join('\n'));
  const headers = {
    // Node would convert content-disposition a second time if it came after content-length.
    ...Object.fromEntries(fields.map(([name, value]) => [name, Buffer.from(value).toString('latin1')])),
    authorization: `AWS4-HMAC-SHA256 Credential=${accessKey}/${scope.join('/')}, SignedHeaders=${names}, Signature=${signature.toString('hex')}`,
  };
  return { protocol, hostname, port, method, path: query ? `${path}?${query}` : path, headers };
}

export function s3Client(connection: Connection): S3Client {
  const agent = connection.url.startsWith('https:')
    ? new Agent({ keepAlive: true, ca: connection.authority })
    : undefined;
  return (request, use) => {
    const { path, body } = request;
    const explain = (reason: string) => `MinIO could not ${body ? 'write' : 'read'} ${JSON.stringify(path)}: ${reason}`;
    return send({ ...sign(connection, request), agent, body, explain }, async (response) => {
      if (response.status === 200) return use(response);
      const xml = await textOf(response);
      const code = textIn(xml, 'Code') ?? `HTTP ${response.status}`;
      if (body === undefined && (code === 'NoSuchKey' || code === 'NoSuchBucket')) return undefined;
      const message = explain(`${textIn(xml, 'Message') ?? 'the request failed'} (${code})`);
      const isTemporary = response.status >= 500 || [408, 412, 429].includes(response.status);
      throw isTemporary ? new ConnectionError(message, { wasSent: true }) : new ProgramError(message);
    });
  };
}
