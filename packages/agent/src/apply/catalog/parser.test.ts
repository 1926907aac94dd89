import { Catalog, decode, MAX_JSON_DEPTH } from '@rolecall/protocol';
import * as fc from 'fast-check';
import { mangled } from '../../testing/mangled.ts';
import { CatalogParser, CatalogStreamParser } from './parser.ts';

const source = { file: 'site.ts', line: 1, column: 1 };
const resource = {
  kind: 'file',
  key: '/etc/motd',
  params: { path: '/etc/motd', deep: [{ a: [null, 1.5] }] },
  source,
};
const secrets = [{ name: 'redis/password', version: 1 }];
const catalog = {
  schema: 'rolecall/catalog/1',
  instance: 'redis@db-1',
  formerly: [],
  undo: null,
  resources: [resource],
  secrets,
};
const tricky = { ...resource, key: 'ö "\\]}', params: { path: '\\"resources":[{', deep: [[{}], '\\'] } };

/** Feeds the text to the parser in chunks, reusing one buffer as file reads do. */
function read(text: string, chunkBytes = 1_000_000) {
  const bytes = Buffer.from(text);
  const buffer = Buffer.alloc(chunkBytes);
  const whole = new CatalogParser();
  for (let at = 0; at < bytes.length; at += chunkBytes) {
    whole.push(buffer.subarray(0, bytes.copy(buffer, 0, at, at + chunkBytes)));
  }
  return whole.end();
}

test('parses a catalog like the schema does, regardless of chunking and whitespace', () => {
  const both = { ...catalog, resources: [resource, tricky, tricky] };
  const message = Catalog.parse(both);
  for (const space of [0, 3]) {
    for (const chunkSize of [1, 2, 3, 7, 64, 1_000])
      expect(read(JSON.stringify(both, null, space), chunkSize)).toEqual({ ok: true, message });
  }
  expect(read(JSON.stringify({ ...catalog, schema: 'rolecall/catalog/2' })).ok).toBe(false);
  expect(read(JSON.stringify({ ...catalog, extra: 1 })).ok).toBe(false);
});

test('agrees with the schema on mangled catalogs, regardless of chunking', async () => {
  await fc.assert(
    fc.property(
      mangled([catalog, { ...catalog, resources: [resource, tricky] }]),
      fc.integer({ min: 1, max: 300 }),
      (value, chunkSize) => {
        const text = JSON.stringify(value);
        const expected = decode(Catalog, text);
        expect([text, read(text, chunkSize).ok]).toEqual([text, expected.ok]);
        if (expected.ok) expect(read(text, chunkSize)).toEqual(expected);
      },
    ),
    { numRuns: 1000 },
  );
});

test('agrees with the standard decoder on corrupted JSON', async () => {
  const text = JSON.stringify({ ...catalog, resources: [resource, tricky] });
  await fc.assert(
    fc.property(
      fc.nat(text.length - 1),
      fc.constantFrom('', ',', '}', ']', '[', '{', '"', '\\', '0', 'x'),
      (at, replacement) => {
        const damaged = text.slice(0, at) + replacement + text.slice(at + 1);
        expect([damaged, read(damaged, 11).ok]).toEqual([damaged, decode(Catalog, damaged).ok]);
      },
    ),
    { numRuns: 2000 },
  );
});

test.each([
  ['a list of something else', JSON.stringify({ ...catalog, resources: [0, resource] })],
  ['resources twice', JSON.stringify(catalog).replace('"undo"', `"resources":[${JSON.stringify(resource)}],"undo"`)],
  ['none', JSON.stringify({ ...catalog, resources: undefined })],
  ['a resource that is nested too deeply', `{"resources":[${'{"a":'.repeat(MAX_JSON_DEPTH)}`],
  ['a resource with a key named __proto__', JSON.stringify(catalog).replace('"deep"', '"__proto__"')],
])('rejects %s', (_, text) => expect(read(text)).toMatchObject({ ok: false, reason: 'malformed' }));

test('emits resources one by one with their indexes', () => {
  const emitted: unknown[] = [];
  const text = new CatalogStreamParser((parsed, index) => emitted.push([parsed, index]));
  text.push(Buffer.from(JSON.stringify({ ...catalog, resources: [resource, tricky] })));
  expect(emitted).toEqual([
    [resource, 0],
    [tricky, 1],
  ]);
  expect(text.end()).toEqual({ ok: true, message: { ...catalog, resources: [0, 0] } });
});
