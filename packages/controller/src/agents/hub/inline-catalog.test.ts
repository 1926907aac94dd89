import { REVISION, type Sha256, type ToAgent } from '@rolecall/protocol';
import { sendCatalogInline } from './inline-catalog.ts';

const hash = 'a'.repeat(64) as Sha256;
const small = async () => Buffer.from('{"schema":"…"}');

/** Returns a fake connection with the given protocol revision that records what is sent. */
function linkOf(revision: number) {
  const sent: ToAgent[] = [];
  return { sent, revision, given: [] as readonly Sha256[], send: (message: ToAgent) => void sent.push(message) };
}

test('sends a small catalog once per connection', async () => {
  const link = linkOf(REVISION.max);
  await sendCatalogInline(link, hash, small);
  await sendCatalogInline(link, hash, small);
  expect(link.sent).toEqual([{ type: 'catalog', content: '{"schema":"…"}' }]);
});

test('does not send catalogs to agents that do not support it', async () => {
  const link = linkOf(3);
  await sendCatalogInline(link, hash, small);
  expect(link.sent).toEqual([]);
});

test('does not send a large catalog inline', async () => {
  const link = linkOf(REVISION.max);
  await sendCatalogInline(link, hash, async () => undefined);
  expect(link.sent).toEqual([]);
});
