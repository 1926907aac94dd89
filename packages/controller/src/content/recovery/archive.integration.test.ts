import { randomBytes } from 'node:crypto';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { MultipartServer } from '../../testing/multipart-server.ts';
import { type Archive, listArchive, openArchive } from './archive.ts';
import { expiredBackups } from './retention.ts';
import type { UploadJournal } from './transfer.ts';

const CONTENT = randomBytes(9 * 1024 ** 2);
const [FIRST, SECOND] = ['20270101-020000-0123456789ab', '20270102-020000-0123456789ab'];
const NO_JOURNAL: UploadJournal = { unfinished: undefined, record: async () => {} };

let server: MultipartServer;
let path: string;
let archives: Record<'s3' | 'directory', Archive>;
beforeEach(async () => {
  server = new MultipartServer();
  path = mkdtempSync(join(tmpdir(), 'rolecall-archive-'));
  const endpoint = await server.listen();
  archives = {
    s3: openArchive({ type: 's3', endpoint, bucket: 'backups', accessKey: 'a', secretKey: 'b' }, 'shop'),
    directory: openArchive({ type: 'directory', path }, 'shop'),
  };
});
afterEach(() => {
  server.close();
  rmSync(path, { recursive: true });
});

test.each(['s3', 'directory'] as const)('%s: a stalled upload is not listed, and the next removes it', async (type) => {
  const archive = archives[type];
  const stored = () =>
    type === 's3' ? [...server.uploads.keys(), ...server.objects.keys()] : readdirSync(join(path, 'shop/_controller'));
  const [halfway, end] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  async function* stalling() {
    yield CONTENT;
    halfway.resolve();
    await end.promise;
  }
  let unfinished: UploadJournal['unfinished'];
  const record: UploadJournal['record'] = async (upload) => {
    unfinished = upload;
  };
  const stalled = archive.upload(`${FIRST}.age`, stalling(), { unfinished, record });
  await halfway.promise;
  expect(stored()).toHaveLength(1);
  expect(await listArchive(archive)).toEqual([]);

  expect(await archive.upload(`${SECOND}.age`, ReadableStream.from([CONTENT]), { unfinished, record })).toBe(
    CONTENT.length,
  );
  expect(stored()).toEqual([expect.stringContaining(SECOND)]);
  expect((await buffer(archive.download(`${SECOND}.age`))).equals(CONTENT)).toBe(true);
  end.reject(new Error('killed'));
  await expect(stalled).rejects.toThrow('killed');
});

test.each([
  ['PUT', 507, 'XMinioStorageFull', 'is full'],
  ['POST', 200, 'InternalError', 'did not complete the upload'],
])('an upload fails and leaves nothing if %s returns %i %s', async (failing, status, code, message) => {
  server.intercept = (method, query) =>
    method === failing && query.has('uploadId') ? [status, `<Code>${code}</Code>`] : undefined;
  const content = ReadableStream.from([Buffer.from('content')]);
  await expect(archives.s3.upload(`${FIRST}.age`, content, NO_JOURNAL)).rejects.toThrow(message);
  expect([server.objects.size, server.uploads.size]).toEqual([0, 0]);
});

test('an upload succeeds if only the reply to its completion is lost', async () => {
  const content = Buffer.from('content');
  server.objects.set(`shop/_controller/${FIRST}.age`, content);
  server.intercept = (method, query) =>
    method === 'POST' && query.has('uploadId') ? [404, '<Code>NoSuchUpload</Code>'] : undefined;
  expect(await archives.s3.upload(`${FIRST}.age`, ReadableStream.from([content]), NO_JOURNAL)).toBe(content.length);
});

test("retention keeps each period's first backup, the two newest, and other controllers' backups", () => {
  const backup = (id: string, controller = 'own') => ({ id, controller, at: Date.parse(`2027-01-${id}:00Z`) });
  const own = ['09T02', '03T12', '03T11', '03T10', '03T02', '03T01', '02T02', '01T02'].map((id) => backup(id));
  const expired = (since: number) =>
    expiredBackups([...own, backup('01T01', 'other')], backup('03T12'), { schedule: '02:00', keep: 2 }, since).map(
      ({ id }) => id,
    );
  expect(expired(0)).toEqual(['03T10', '03T01', '01T02']);
  expect(expired(backup('03T09').at)).toEqual(['03T10']);
});
