import { repositoryLocation, type S3Repository, s3Request, xmlValues } from '@rolecall/roles/backup-repository';
import type { Transfer } from './transfer.ts';

const PART_BYTES = 8 * 1024 ** 2;
/** Outlasts a stalled connection, which would otherwise discard the whole transfer. */
const retryMs = 60_000;

/** S3 allows 10,000 parts, so they grow after 39 GiB. Until then they are equal, which some servers require. */
const partSize = (index: number): number => PART_BYTES * 2 ** Math.max(0, Math.floor(index / 1_000) - 4);

async function* inParts(content: AsyncIterable<Uint8Array>): AsyncGenerator<Buffer> {
  let chunks: Uint8Array[] = [];
  let bytes = 0;
  let index = 0;
  for await (const chunk of content) {
    chunks.push(chunk);
    for (bytes += chunk.length; bytes >= partSize(index); bytes -= partSize(index++)) {
      const joined = Buffer.concat(chunks);
      chunks = [joined.subarray(partSize(index))];
      yield joined.subarray(0, partSize(index));
    }
  }
  if (bytes > 0) yield Buffer.concat(chunks);
}

const failure = (repository: S3Repository, problem: string): Error =>
  new Error(`the repository ${repositoryLocation(repository)} ${problem}`);

async function readRange(repository: S3Repository, key: string, start: number, length: number) {
  const headers = { range: `bytes=${start}-${start + length - 1}` };
  const response = await s3Request(repository, { method: 'GET', key, headers, retryMs });
  if (response === undefined) throw failure(repository, `has no ${key}`);
  const { body, status } = response;
  // A server may answer with the whole object if the range covers it.
  const total = status === 200 && start === 0 ? body.length : Number(response.headers['content-range']?.split('/')[1]);
  if (Number.isNaN(total) || body.length === 0)
    throw failure(repository, `did not return the requested part of ${key}`);
  return { body, total };
}

async function sendParts(repository: S3Repository, key: string, uploadId: string, content: AsyncIterable<Uint8Array>) {
  const parts: string[] = [];
  let bytes = 0;
  for await (const body of inParts(content)) {
    const partNumber = String(parts.length + 1);
    const sent = await s3Request(repository, { method: 'PUT', key, query: { partNumber, uploadId }, body, retryMs });
    if (sent?.headers.etag === undefined) throw failure(repository, 'did not acknowledge a part of the upload');
    parts.push(`<Part><PartNumber>${partNumber}</PartNumber><ETag>${sent.headers.etag}</ETag></Part>`);
    bytes += body.length;
  }
  const body = `<CompleteMultipartUpload>${parts.join('')}</CompleteMultipartUpload>`;
  const completed = await s3Request(repository, { method: 'POST', key, query: { uploadId }, body, retryMs }).catch(
    async (error: unknown) => {
      // If a reply was lost, the repeated request fails although the object is there.
      await readRange(repository, key, 0, 1).catch(() => Promise.reject(error));
      return undefined;
    },
  );
  // This request can fail after the server has sent the status 200.
  const code = completed && xmlValues(completed.body, 'Code')[0];
  if (code !== undefined) throw failure(repository, `did not complete the upload: ${code.slice(0, 60)}`);
  const { total } = await readRange(repository, key, 0, 1);
  if (total === bytes) return bytes;
  await s3Request(repository, { method: 'DELETE', key });
  throw failure(repository, `stored ${total} of ${bytes} bytes`);
}

/** The upload may be gone already. If the server is down, the next request reports that. */
const abort = (repository: S3Repository, key: string, uploadId: string): Promise<unknown> =>
  s3Request(repository, { method: 'DELETE', key, query: { uploadId } }).catch(() => undefined);

export const s3Transfer = (repository: S3Repository): Transfer => ({
  async upload(name, content, { unfinished, record }) {
    const key = `${repository.prefix}/${name}`;
    if (unfinished?.key.startsWith(`${repository.prefix}/`)) await abort(repository, unfinished.key, unfinished.id);
    const created = await s3Request(repository, { method: 'POST', key, query: { uploads: '' } });
    const id = created && xmlValues(created.body, 'UploadId')[0];
    if (!id) throw failure(repository, 'did not start an upload: check that `endpoint` is the S3 API');
    try {
      await record({ key, id });
      return await sendParts(repository, key, id, content);
    } catch (error) {
      await abort(repository, key, id);
      throw error;
    }
  },
  async *download(name) {
    for (let start = 0, end = 1; start < end;) {
      const { body, total } = await readRange(repository, `${repository.prefix}/${name}`, start, PART_BYTES);
      yield body;
      [start, end] = [start + body.length, total];
    }
  },
});
