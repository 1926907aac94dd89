import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';

type Reply = readonly [status: number, body?: string | Buffer, headers?: Readonly<Record<string, string>>];

/** An S3 server in memory, with the requests that the controller's backups need. It checks no signatures. */
export class MultipartServer {
  readonly objects = new Map<string, Buffer>();
  readonly uploads = new Map<string, Buffer[]>();
  /** Replaces the reply to a request. */
  intercept: ((method: string, query: URLSearchParams) => Reply | undefined) | undefined;
  readonly #server = createServer(async (request, response) => {
    const [status, body, headers] = this.#reply(request, await buffer(request));
    response.writeHead(status, headers).end(body);
  });

  /** Returns its URL. */
  async listen(): Promise<string> {
    await once(this.#server.listen(0, '127.0.0.1'), 'listening');
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  close(): void {
    this.#server.close().closeAllConnections();
  }

  #reply({ method = '', url = '', headers }: IncomingMessage, body: Buffer): Reply {
    const { pathname, searchParams: query } = new URL(url, 'http://localhost');
    const key = pathname.split('/').slice(2).join('/');
    const intercepted = this.intercept?.(method, query);
    if (intercepted !== undefined) return intercepted;
    if (query.has('uploads') || query.has('uploadId')) return this.#upload(method, key, query.get('uploadId'), body);
    if (key === '') {
      const keys = [...this.objects.keys()].filter((name) => name.startsWith(query.get('prefix') ?? ''));
      return [200, `<IsTruncated>false</IsTruncated>${keys.map((name) => `<Key>${name}</Key>`).join('')}`];
    }
    const object = this.objects.get(key);
    if (object === undefined) return [404, '<Code>NoSuchKey</Code>'];
    if (method === 'DELETE' && this.objects.delete(key)) return [204];
    const [start = 0, end = 0] = headers.range?.match(/\d+/g)?.map(Number) ?? [];
    return [206, object.subarray(start, end + 1), { 'content-range': `bytes ${start}-${end}/${object.length}` }];
  }

  #upload(method: string, key: string, id: string | null, body: Buffer): Reply {
    if (id === null) {
      const created = randomUUID();
      this.uploads.set(created, []);
      return [200, `<UploadId>${created}</UploadId>`];
    }
    const parts = this.uploads.get(id);
    if (parts === undefined) return [404, '<Code>NoSuchUpload</Code>'];
    if (method === 'PUT') return [200, '', { etag: `"${parts.push(body)}"` }];
    if (method === 'POST') this.objects.set(key, Buffer.concat(parts));
    this.uploads.delete(id);
    return [200];
  }
}
