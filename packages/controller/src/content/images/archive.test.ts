import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { dockerArchive, ociArchive, ociImage, sha256Of, tarOf } from '../../testing/image-archive.ts';
import { BLOCK, paddingOf, TAR_END, tarHeader } from '../tar/header.ts';
import { imagesIn } from './archive.ts';

let dir: string;
beforeAll(() => {
  dir = mkdtempSync(join(tmpdir(), 'rolecall-images-'));
});
afterAll(() => rmSync(dir, { recursive: true, force: true }));

function images(content: Uint8Array): ReturnType<typeof imagesIn> {
  const path = join(dir, 'image.tar');
  writeFileSync(path, content);
  return imagesIn(path);
}

const [a, b] = [ociImage('{"os":"linux","a":1}'), ociImage('{"os":"linux","b":1}')];

/** Returns a tar entry preceded by a POSIX.1-2001 extended header. */
function withExtendedHeader(records: string, name: string, content: string): Buffer {
  const retyped = (header: Uint8Array): Buffer => {
    const block = Buffer.from(header);
    block.write('x', 156);
    block.write('        ', 148);
    block.write(
      `${block
        .reduce((sum, byte) => sum + byte, 0)
        .toString(8)
        .padStart(6, '0')}\0 `,
      148,
    );
    return block;
  };
  const part = (header: Uint8Array, text: string) => [header, Buffer.from(text), Buffer.alloc(paddingOf(text.length))];
  return Buffer.concat([
    ...part(retyped(tarHeader({ name: 'PaxHeaders/x', size: records.length })), records),
    ...part(tarHeader({ name, size: content.length }), content),
  ]);
}

describe('imagesIn', () => {
  test('identifies OCI images by their configuration and manifest digests', () => {
    expect(images(ociArchive(a))).toEqual([{ id: a.id, digests: [a.digest] }]);
    expect(images(ociArchive(a, b)).map(({ id }) => id)).toEqual([a.id, b.id]);
  });

  test('follows a multi-platform index, skipping absent platforms and attestations', () => {
    const index = JSON.stringify({
      manifests: [
        { digest: a.digest, platform: { architecture: 'amd64' } },
        { digest: `sha256:${'9'.repeat(64)}`, platform: { architecture: 'arm64' } },
        { digest: b.digest, platform: { architecture: 'unknown' } },
      ],
    });
    const files = [...a.files, ...b.files, [`blobs/sha256/${sha256Of(index)}`, index] as const];
    const top = JSON.stringify({ manifests: [{ digest: `sha256:${sha256Of(index)}` }] });
    expect(images(tarOf([...files, ['index.json', top]]))).toEqual([
      { id: a.id, digests: [`sha256:${sha256Of(index)}`, a.digest] },
    ]);
  });

  test('identifies Docker images by their configuration only', () => {
    expect(images(dockerArchive('{"a":1}', '{"b":1}'))).toEqual([
      { id: sha256Of('{"a":1}'), digests: [] },
      { id: sha256Of('{"b":1}'), digests: [] },
    ]);
  });

  test('prefers the Docker manifest in a dual-format archive, and adds the OCI digests', () => {
    const [[name] = ['']] = a.files;
    const both = [...a.files, ['index.json', JSON.stringify({ manifests: [{ digest: a.digest }] })] as const];
    expect(images(tarOf([...both, ['manifest.json', JSON.stringify([{ Config: name }])]]))).toEqual([
      { id: a.id, digests: [a.digest] },
    ]);
  });

  test('handles names with a ./ prefix or in an extended header', () => {
    const config = '{"a":1}';
    const plain = tarOf([['./manifest.json', JSON.stringify([{ Config: 'blobs/config' }])]]).subarray(
      0,
      -TAR_END.length,
    );
    const long = withExtendedHeader('21 path=blobs/config\n', 'short', config);
    expect(images(Buffer.concat([plain, long, TAR_END]))).toEqual([{ id: sha256Of(config), digests: [] }]);
  });
});

describe('rejects invalid archives', () => {
  const refused = { code: 'no_image' };
  const resultOrError = (content: Uint8Array): unknown => {
    try {
      return images(content);
    } catch (error) {
      return error;
    }
  };

  test.each<[string, Uint8Array]>([
    ['nothing', Buffer.alloc(0)],
    ['a text', Buffer.from('FROM scratch\n'.repeat(100))],
    ['a compressed archive', gzipSync(ociArchive(a))],
    ['an archive that is not an image', tarOf([['readme', 'hello']])],
    ['a truncated archive', ociArchive(a).subarray(0, 3 * BLOCK)],
    ['a missing configuration', tarOf([['manifest.json', '[{"Config":"gone.json"}]']])],
    ['a manifest of the wrong type', tarOf([['manifest.json', '{}']])],
    [
      'a modified manifest',
      tarOf([
        [`blobs/sha256/${a.digest.slice(7)}`, '{"config":{}}'],
        ['index.json', JSON.stringify({ manifests: [{ digest: a.digest }] })],
      ]),
    ],
  ])('%s', (_, content) => expect(resultOrError(content)).toMatchObject(refused));

  test('either parses a corrupted archive or rejects it with no_image', async () => {
    const whole = ociArchive(a, b);
    const flip = fc.record({ at: fc.nat(whole.length - 1), to: fc.nat(255) });
    await fc.assert(
      fc.property(fc.array(flip, { minLength: 1, maxLength: 4 }), fc.nat(whole.length), (flips, length) => {
        const bytes = Buffer.from(whole);
        for (const { at, to } of flips) bytes[at] = to;
        const found = resultOrError(bytes.subarray(0, length));
        if (!Array.isArray(found)) expect(found).toMatchObject(refused);
      }),
      { numRuns: 300 },
    );
  });
});
