import { ProgramError } from '@rolecall/roles/program';
import { percentEncode, type Response, textOf } from './http.ts';
import type { Context, Headers, ObjectInfo, Server } from './model.ts';
import type { S3Client } from './s3-client.ts';
import { decodeKey, elementsIn, parseObjects, requiredIn, restoredHeaders } from './s3-replies.ts';
import { nameOf, withRetries } from './transfers.ts';

/** MinIO rejects a retention period that has ended. */
function withoutExpiredLock(headers: Headers): Headers {
  const { 'x-amz-object-lock-retain-until-date': until = '', 'x-amz-object-lock-mode': _, ...others } = headers;
  return Date.parse(until) > Date.now() ? headers : others;
}

export class MinioServer implements Server {
  readonly #context: Context;
  readonly #request: S3Client;

  constructor(context: Context, request: S3Client) {
    this.#context = context;
    this.#request = request;
  }

  /** Returns undefined if the bucket or key does not exist. */
  text(path: string, query: Headers = {}): Promise<string | undefined> {
    return withRetries(this.#context, () => this.#request({ path, query }, textOf));
  }

  async buckets(): Promise<readonly string[]> {
    return elementsIn(requiredIn((await this.text('')) ?? '', 'Buckets'), 'Name');
  }

  async *list(bucket: string): AsyncIterable<ObjectInfo> {
    const next = (xml: string) => ({ 'continuation-token': requiredIn(xml, 'NextContinuationToken') });
    for await (const xml of this.#pages(bucket, { 'list-type': '2', metadata: 'true' }, next))
      yield* parseObjects(bucket, xml);
  }

  async hasOldVersions(bucket: string): Promise<boolean> {
    if (!(await this.text(bucket, { versioning: '' }))?.includes('<Status>')) return false;
    const next = (xml: string) => ({
      'key-marker': decodeKey(requiredIn(xml, 'NextKeyMarker')),
      'version-id-marker': requiredIn(xml, 'NextVersionIdMarker'),
    });
    for await (const xml of this.#pages(bucket, { versions: '' }, next))
      if (xml.includes('<IsLatest>false<')) return true;
    return false;
  }

  readonly read: Server['read'] = (object, use) =>
    this.#request({ path: `${object.bucket}/${object.key}` }, async (response) =>
      use(response.body, await this.#describe(object, response)),
    );

  readonly create: Server['create'] = async ({ bucket, key, size, headers, expires }, body) => {
    const all = {
      ...withoutExpiredLock(headers),
      ...(expires && { expires }),
      'content-length': `${size}`,
      'if-none-match': '*',
    };
    await this.#request({ path: `${bucket}/${key}`, headers: all, body }, textOf);
  };

  async *#pages(bucket: string, query: Headers, next: (xml: string) => Headers): AsyncIterable<string> {
    for (let position: Headers | undefined = {}; position !== undefined;) {
      const xml = await this.text(bucket, { ...query, ...position, 'encoding-type': 'url' });
      if (xml === undefined) throw new ProgramError(`the bucket ${bucket} was deleted while it was read: try again`);
      if (!xml.trimEnd().endsWith('Result>')) throw new ProgramError(`MinIO's listing of ${bucket} is incomplete`);
      yield xml;
      position = requiredIn(xml, 'IsTruncated') === 'false' ? undefined : next(xml);
    }
  }

  /** An object that was overwritten after it was listed must not get the metadata of its predecessor. */
  async #describe(listed: ObjectInfo, { headers }: Response): Promise<ObjectInfo> {
    const { bucket, key } = listed;
    const { etag = '', 'last-modified': modified = '', expires } = headers;
    const size = Number(headers['content-length']);
    if (!Number.isSafeInteger(size)) throw new ProgramError(`MinIO did not report the size of ${nameOf(listed)}`);
    if (etag === listed.etag && size === listed.size) return { ...listed, expires };
    const tagging = headers['x-amz-tagging-count'] && (await this.text(`${bucket}/${key}`, { tagging: '' }));
    const tags = elementsIn(tagging ?? '', 'Tag').map((tag) =>
      ['Key', 'Value'].map((name) => percentEncode(requiredIn(tag, name))).join('='),
    );
    const fields = Object.entries(headers).map(
      ([name, value]) => [name, Buffer.from(`${value}`, 'latin1').toString()] as const,
    );
    return { bucket, key, size, etag, modified, expires, headers: restoredHeaders(fields, tags.join('&')) };
  }
}
