import * as fc from 'fast-check';
import { decode } from './decode.ts';
import { FromAgent } from './from-agent.ts';
import { jsonDepth } from './json-depth.ts';
import { MAX_FRAME_BYTES, MAX_JSON_DEPTH } from './limits.ts';
import { ToAgent } from './to-agent.ts';

const hello = {
  type: 'hello',
  revision: { min: 1, max: 1 },
  agent: '0.1.0',
  boot: 'b',
  epoch: 'e',
  lastSeq: 0,
  firstUnacknowledged: 1,
  factsHash: null,
  term: 0,
  active: [],
};

describe('decode', () => {
  test('returns a valid message unchanged', () => {
    expect(decode(FromAgent, JSON.stringify(hello))).toEqual({ ok: true, message: hello });
  });

  test.each([
    ['an unknown type', { type: 'root-shell' }, 'unknown_type'],
    ['no type', {}, 'unknown_type'],
    ['an extra field', { ...hello, host: 'another' }, 'malformed'],
    ['a field of the wrong type', { ...hello, term: '0' }, 'malformed'],
    ['a field missing', { ...hello, boot: undefined }, 'malformed'],
  ])('rejects %s', (_, message, reason) => {
    expect(decode(FromAgent, JSON.stringify(message))).toMatchObject({ ok: false, reason });
  });

  test('rejects an oversized frame before parsing it', () => {
    expect(decode(FromAgent, `"${'x'.repeat(MAX_FRAME_BYTES)}"`)).toMatchObject({ ok: false, reason: 'oversize' });
  });

  test('rejects excessive nesting before parsing it', () => {
    const bomb = '['.repeat(100_000);
    expect(decode(FromAgent, bomb)).toMatchObject({
      ok: false,
      reason: 'malformed',
      detail: `nested more than ${MAX_JSON_DEPTH} levels deep`,
    });
  });

  test('never throws on arbitrary input', async () => {
    await fc.assert(
      fc.property(fc.oneof(fc.string(), fc.json()), (text) => {
        expect(decode(ToAgent, text).ok).toBe(false);
      }),
    );
  });

  test('ignores brackets inside strings when measuring depth', async () => {
    await fc.assert(
      fc.property(fc.jsonValue(), (value) => {
        const depthOf = (v: unknown): number =>
          typeof v === 'object' && v !== null ? 1 + Math.max(0, ...Object.values(v).map(depthOf)) : 0;
        expect(jsonDepth(JSON.stringify(value))).toBe(depthOf(value));
      }),
    );
  });

  test('is not vulnerable to prototype pollution through __proto__', () => {
    const text = JSON.stringify(hello).replace('"agent"', '"__proto__":{"polluted":true},"agent"');
    decode(FromAgent, text);
    expect(({} as Record<string, unknown>).polluted).toBeUndefined();
  });
});
