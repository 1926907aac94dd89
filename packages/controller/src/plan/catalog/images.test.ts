import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Declared, KindName } from '@rolecall/protocol';
import { Blobs } from '../../content/blobs/blobs.ts';
import type { Database } from '../../store/core/database.ts';
import { openSqlite } from '../../store/sqlite/engine.ts';
import { dockerArchive, ociArchive, ociImage, sha256Of } from '../../testing/image-archive.ts';
import { withImageId } from './images.ts';

let dir: string;
let database: Database;
let blobs: Blobs;
beforeAll(async () => {
  dir = mkdtempSync(join(tmpdir(), 'rolecall-images-'));
  database = await openSqlite(join(dir, 'store.db'));
  blobs = new Blobs(database, join(dir, 'blobs'));
});
afterAll(async () => {
  await database.close();
  rmSync(dir, { recursive: true, force: true });
});

const [a, b] = [ociImage('{"os":"linux","a":1}'), ociImage('{"os":"linux","b":1}')];
const source = { file: 'site.ts', line: 7, column: 3 };

/** Returns the image id that planning resolves for a container with an archive. */
async function resolveImageId(archive: Uint8Array, digest: string, id?: string): Promise<unknown> {
  const params = {
    name: 'shop',
    image: `registry.example/shop@${digest}`,
    archive: { sha256: await blobs.put(archive), ...(id === undefined ? {} : { id }) },
  };
  const declared: Declared = { kind: 'container' as KindName, key: 'shop', params, source };
  return ((await withImageId(blobs, declared)).params as { readonly archive: { readonly id: string } }).archive.id;
}

describe('a container from an archive', () => {
  test('resolves to the image that has the referenced manifest', async () => {
    expect(await resolveImageId(ociArchive(a), a.digest)).toBe(a.id);
    expect(await resolveImageId(ociArchive(a, b), b.digest)).toBe(b.id);
  });

  test('resolves by id if the archive has no manifest digest', async () => {
    const archive = dockerArchive('{"a":1}', '{"b":1}');
    expect(await resolveImageId(archive, a.digest, sha256Of('{"b":1}'))).toBe(sha256Of('{"b":1}'));
  });

  test('is rejected if the image cannot be verified, with an error that lists the available ids', async () => {
    const archive = dockerArchive('{"a":1}');
    await expect(resolveImageId(archive, a.digest)).rejects.toThrow(
      `wrong image in archive ${sha256Of(archive)} for container shop: expected exactly one image with manifest ${a.digest}, found image id ${sha256Of('{"a":1}')}`,
    );
  });

  test('is rejected if the archive has no image with the given id', async () => {
    await expect(resolveImageId(ociArchive(a), a.digest, b.id)).rejects.toThrow(`expected an image with id ${b.id}`);
  });

  test('is rejected with its source location if the file is not an image archive', async () => {
    let thrown: unknown;
    try {
      await resolveImageId(Buffer.from('no archive'), a.digest);
    } catch (error) {
      thrown = error;
    }
    expect(thrown).toMatchObject({
      code: 'no_image',
      at: source,
      message: expect.stringMatching(/^cannot use archive [0-9a-f]{64} for container shop: invalid image archive: /),
    });
  });
});
