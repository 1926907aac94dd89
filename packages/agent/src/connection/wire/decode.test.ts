import { type Decoded, decode, MAX_FRAME_BYTES, MAX_JSON_DEPTH, ToAgent } from '@rolecall/protocol';
import * as fc from 'fast-check';
import { mangled } from '../../testing/mangled.ts';
import { decodeToAgent } from './decode.ts';

const sha = 'ab'.repeat(32);
const assignment = 'r-2026/redis@db-1/converge/1';
const box = { name: 'redis/password', version: 1, box: 'AAAA' };
const messages = [
  {
    type: 'welcome',
    revision: 1,
    host: 'db-1',
    acknowledged: 0,
    factsHash: null,
    packagesHash: sha,
    heartbeatMs: 15000,
    spreadMs: 5000,
    time: 1.5,
  },
  { type: 'acknowledge', seq: 3 },
  { type: 'plan', id: 'p1', instance: 'redis@db-1', catalog: sha, sealed: [box], simulate: false },
  { type: 'apply', assignment, catalog: sha, sealed: [], term: 4, notAfter: 1e12 },
  { type: 'cancel', assignment },
  {
    type: 'question',
    id: 'q',
    sealed: [],
    asks: [
      { ask: 'tcp', port: 6379 },
      { ask: 'redis', port: 1, words: ['PING'] },
    ],
  },
  { type: 'command', command: 'c1', argv: ['true'], tty: false, timeoutMs: 5000 },
  { type: 'gather' },
  { type: 'outputHeld', of: 'c1', stream: 'stdout', bytes: 0 },
  { type: 'certificate', certificate: '-----BEGIN CERTIFICATE-----' },
  { type: 'addresses', addresses: ['https://a:7443', 'https://b:7443'], standbys: ['https://b:7443'] },
  { type: 'goAway', spreadMs: 1000 },
];

/**
 * Returns the message or the rejection reason. The two decoders may word their details differently, but must agree on
 * the reason.
 */
const messageOrReason = (decoded: Decoded<unknown>): unknown => (decoded.ok ? decoded.message : decoded.reason);

test.each(messages)('decodes $type like the schema', (message) => {
  const text = JSON.stringify(message);
  const decoded = decodeToAgent(text);
  expect(decoded.ok).toBe(true);
  expect(decoded).toEqual(decode(ToAgent, text));
});

test('agrees with the schema on mutated messages', async () => {
  await fc.assert(
    fc.property(mangled(messages), (message) => {
      const text = JSON.stringify(message);
      expect([text, messageOrReason(decodeToAgent(text))]).toEqual([text, messageOrReason(decode(ToAgent, text))]);
    }),
    { numRuns: 2000 },
  );
});

const asks = (...all: readonly object[]) => ({ type: 'question', id: 'q', sealed: [], asks: all });

test.each([
  ['a type that cannot be converted to a string', '{"type":{"toString":false},"seq":3}', 'unknown_type'],
  ['a type within a list', '{"type":["gather"]}', 'unknown_type'],
  ['no type', '{"seq":3}', 'unknown_type'],
  ['a list', '[]', 'malformed'],
  ['a key named __proto__', '{"type":"gather","__proto__":{}}', 'malformed'],
  ['an escaped __proto__ key', '{"type":"gather","\\u005f_proto__":{}}', 'malformed'],
  ['an address that is not a URL', JSON.stringify(asks({ ask: 'http', url: 'tcp' })), 'malformed'],
  ['an id of 65 characters', JSON.stringify({ ...asks({ ask: 'tcp', port: 1 }), id: '😀'.repeat(65) }), 'malformed'],
])('rejects %s for the same reason as the schema', (_, text, reason) => {
  expect(messageOrReason(decodeToAgent(text))).toBe(reason);
  expect(messageOrReason(decode(ToAgent, text))).toBe(reason);
});

test('measures string length in code points', () => {
  const message = { ...asks({ ask: 'tcp', port: 1, timeoutMs: 100 }), id: '😀'.repeat(64) };
  expect(messageOrReason(decodeToAgent(JSON.stringify(message)))).toEqual(message);
});

test('accepts __proto__ as a string value', () => {
  const message = { type: 'command', command: 'c', argv: ['__proto__'], tty: false, timeoutMs: 1000 };
  expect(messageOrReason(decodeToAgent(JSON.stringify(message)))).toEqual(message);
});

test('reports unknown types, oversized frames and malformed JSON', () => {
  const reasonOf = (text: string) => {
    const decoded = decodeToAgent(text);
    return decoded.ok ? 'ok' : decoded.reason;
  };
  expect(reasonOf('{"type":"selfDestruct"}')).toBe('unknown_type');
  expect(reasonOf(' '.repeat(MAX_FRAME_BYTES + 1))).toBe('oversize');
  expect(reasonOf('['.repeat(MAX_JSON_DEPTH + 1))).toBe('malformed');
  expect(reasonOf('{"type":')).toBe('malformed');
  expect(reasonOf('7')).toBe('malformed');
});
