import type { FromAgent, Sha256 } from '@rolecall/protocol';
import { SyncedDocument } from './synced-document.ts';

const HASHES = { old: 'a'.repeat(64) as Sha256, new: 'b'.repeat(64) as Sha256 };

function setup() {
  const sent: FromAgent[] = [];
  const host = { has: 'old' as 'old' | 'new', reads: 0 };
  const sheet = new SyncedDocument({
    name: 'the packages',
    gather: () => {
      host.reads++;
      return host.has;
    },
    hashOf: (value) => HASHES[value],
    message: (hash, value) => ({ type: 'packages', hash, packages: { [value]: '1' } }),
    reply: (message) => void sent.push(message),
    log: () => undefined,
  });
  return { sheet, sent, host };
}

test("sends nothing to a controller that doesn't want the document", async () => {
  const { sheet, sent } = setup();
  await sheet.gather();
  await sheet.compareWith(undefined);
  expect(sent).toEqual([]);
});

test("sends the document if the controller's copy differs, and after each change", async () => {
  const { sheet, sent, host } = setup();
  await sheet.compareWith(null);
  await sheet.gather();
  expect(sent).toHaveLength(1);
  host.has = 'new';
  await sheet.gather();
  await sheet.compareWith(HASHES.new);
  expect(sent.map((message) => (message.type === 'packages' ? message.packages : {}))).toEqual([
    { old: '1' },
    { new: '1' },
  ]);
});

test('requests during a pass share one more pass, which sees their change', async () => {
  const { sheet, sent, host } = setup();
  const first = sheet.compareWith(null);
  host.has = 'new';
  await Promise.all([first, sheet.gather(), sheet.gather(), sheet.gather()]);
  expect(host.reads).toBe(2);
  expect(sent.at(-1)).toMatchObject({ hash: HASHES.new });
});

test('a request to send regardless is not lost among others', async () => {
  const { sheet, sent } = setup();
  await Promise.all([sheet.compareWith(HASHES.old), sheet.gather(), sheet.gather({ always: true })]);
  expect(sent).toHaveLength(1);
});
