import { MIN_REDACTED_LENGTH } from '@rolecall/protocol/limits';

/** Returns every encoding in which the secrets might appear in a program's output, longest first. */
export function secretPatterns(secrets: readonly string[]): readonly Buffer[] {
  const forms = new Set<string>();
  for (const secret of secrets) {
    for (const part of [secret, ...secret.split(/\r?\n/)]) {
      if (part.length < MIN_REDACTED_LENGTH) continue;
      for (const form of encodingsOf(part)) if (form.length >= MIN_REDACTED_LENGTH) forms.add(form);
    }
  }
  return [...forms].map((form) => Buffer.from(form, 'utf8')).sort((a, b) => b.length - a.length);
}

function encodingsOf(text: string): readonly string[] {
  const url = encodeURIComponent(text);
  const json = JSON.stringify(text).slice(1, -1);
  return [
    text,
    url,
    url.replaceAll('%20', '+'),
    lowerCaseEscapes(url),
    json,
    json.replaceAll('/', '\\/'),
    ...base64Of(text),
  ];
}

const lowerCaseEscapes = (url: string): string => url.replace(/%[0-9A-F]{2}/g, (digits) => digits.toLowerCase());

/**
 * Returns base64 patterns for `text`. The encoding depends on the text's offset in the encoded data, modulo 3. For each
 * offset, the pattern is the run of characters that are determined by the text alone.
 */
function base64Of(text: string): readonly string[] {
  const bytes = Buffer.from(text, 'utf8');
  const forms = [bytes.toString('base64'), bytes.toString('base64url')];
  for (const offset of [0, 1, 2]) {
    const encoded = Buffer.concat([Buffer.alloc(offset), bytes])
      .toString('base64')
      .replaceAll('=', '');
    const inner = encoded.slice(Math.ceil((offset * 8) / 6), Math.floor(((offset + bytes.length) * 8) / 6));
    forms.push(inner, inner.replaceAll('+', '-').replaceAll('/', '_'));
  }
  return forms;
}
