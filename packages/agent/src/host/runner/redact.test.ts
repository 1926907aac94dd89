import * as fc from 'fast-check';
import { HIDDEN, Redactor } from './redact.ts';

const redact = (secrets: readonly string[], chunks: readonly Uint8Array[]): string => {
  const redactor = new Redactor(secrets);
  return Buffer.concat([...chunks.map((chunk) => redactor.push(chunk)), redactor.end()]).toString('utf8');
};

const splitAt = (text: string, at: readonly number[]): Uint8Array[] => {
  const bytes = Buffer.from(text);
  const edges = [0, ...at.map((n) => n % (bytes.length + 1)).sort((a, b) => a - b), bytes.length];
  return edges.slice(1).map((edge, index) => bytes.subarray(edges[index], edge));
};

/**
 * Slow reference implementation. Every byte of every occurrence is removed, and adjacent occurrences get separate
 * masks.
 */
const expected = (secrets: readonly string[], text: string): string => {
  const spans = secrets
    .flatMap((secret) =>
      [...text].flatMap((_, from) => (text.startsWith(secret, from) ? [[from, from + secret.length]] : [])),
    )
    .sort((a, b) => (a[0] ?? 0) - (b[0] ?? 0));
  let result = '';
  let end = 0;
  for (const [from = 0, to = 0] of spans) {
    if (from >= end) result += text.slice(end, from) + HIDDEN;
    end = Math.max(end, to);
  }
  return result + text.slice(end);
};

describe('Redactor', () => {
  it('gives the same result for any chunking, including overlapping secrets', async () => {
    const letters = fc.constantFrom('~', '^', '`');
    const secret = fc.string({ unit: letters, minLength: 6, maxLength: 9 });
    await fc.assert(
      fc.property(
        fc.array(secret, { minLength: 1, maxLength: 3 }),
        fc.array(fc.oneof(fc.string({ unit: letters, maxLength: 12 }), secret), { maxLength: 8 }),
        fc.array(fc.nat(), { maxLength: 12 }),
        (secrets, parts, cuts) => {
          const text = [...parts, ...secrets].join('');
          expect(redact(secrets, splitAt(text, cuts))).toBe(expected(secrets, text));
        },
      ),
      { numRuns: 2_000 },
    );
  });

  it.each([
    ['as it is', 'correct-horse/battery"staple'],
    ['in JSON', JSON.stringify({ password: 'correct-horse/battery"staple' })],
    ['in a URL', `https://x/?p=${encodeURIComponent('correct-horse/battery"staple')}`],
    ['in a URL with lowercase escapes', 'correct-horse%2fbattery%22staple'],
    ['in base64', Buffer.from('correct-horse/battery"staple').toString('base64')],
    ['in base64 of more', Buffer.from('user:correct-horse/battery"staple').toString('base64')],
    ['inside base64, at offset 1', Buffer.from('user::correct-horse/battery"staple!').toString('base64url')],
    ['inside base64, at offset 2', Buffer.from('user:::correct-horse/battery"staple!!').toString('base64')],
  ])('redacts a secret %s', (_, text) => {
    const shown = redact(['correct-horse/battery"staple'], [Buffer.from(text)]);
    expect(shown).toContain(HIDDEN);
    expect(shown).not.toMatch(/horse|battery|Y29ycmVjd|b3JzZS|staple/);
  });

  it('redacts each line of a multi-line secret, even with CRLF line endings', () => {
    const shown = redact(
      ['first line of it\nsecond line of it'],
      [Buffer.from('a first line of it\r\nb second line of it\r\n')],
    );
    expect(shown).toBe('a ***\r\nb ***\r\n');
  });

  it('buffers only text that could be the start of a secret', () => {
    const redactor = new Redactor(['hunter2hunter2']);
    expect(redactor.push(Buffer.from('Continue? [y/N] ')).toString()).toBe('Continue? [y/N] ');
    expect(redactor.push(Buffer.from('hunter')).toString()).toBe('');
    expect(redactor.push(Buffer.from('s')).toString()).toBe('hunters');
  });

  it('does not redact very short values', () => {
    expect(redact(['80'], [Buffer.from('port 8080')])).toBe('port 8080');
  });

  it('passes binary data through unchanged', () => {
    const bytes = Uint8Array.from({ length: 256 }, (_, index) => index);
    const redactor = new Redactor(['some secret']);
    expect(Buffer.concat([redactor.push(bytes), redactor.end()])).toEqual(Buffer.from(bytes));
  });
});
