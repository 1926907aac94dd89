const ESCAPES: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', b: '\b', a: '\x07' };
const NAMES: Readonly<Record<string, string>> = { '\n': '\\n', '\r': '\\r', '\t': '\\t', '\b': '\\b', '\x07': '\\a' };

interface Piece {
  readonly text: string;
  readonly end: number;
}

/** Parses a backslash escape inside double quotes. */
function parseEscape(bytes: string, at: number): Piece {
  const hex = /^x([0-9a-fA-F]{2})/.exec(bytes.slice(at + 1, at + 4))?.[1];
  if (hex !== undefined) return { text: String.fromCharCode(Number.parseInt(hex, 16)), end: at + 4 };
  const char = bytes.charAt(at + 1);
  return { text: ESCAPES[char] ?? char, end: at + 2 };
}

/**
 * Parses the quoted word that opens at `start`. Returns undefined if it is unterminated or isn't followed by
 * whitespace.
 */
function quotedWord(bytes: string, start: number): Piece | undefined {
  const quote = bytes[start];
  let text = '';
  for (let at = start + 1; at < bytes.length;) {
    if (bytes[at] === quote) return /^(\s|$)/.test(bytes.slice(at + 1)) ? { text, end: at + 1 } : undefined;
    const escaped = bytes[at] === '\\' && (quote === '"' ? at + 1 < bytes.length : bytes[at + 1] === "'");
    const token: Piece = !escaped
      ? { text: bytes.charAt(at), end: at + 1 }
      : quote === '"'
        ? parseEscape(bytes, at)
        : { text: "'", end: at + 2 };
    text += token.text;
    at = token.end;
  }
  return undefined;
}

/** Parses a word up to the next whitespace. As in Redis, a quote inside it starts a quoted remainder. */
function word(bytes: string, start: number): Piece | undefined {
  let text = '';
  let at = start;
  while (at < bytes.length && !/[\s\0]/.test(bytes.charAt(at))) {
    if (/["']/.test(bytes.charAt(at))) {
      const rest = quotedWord(bytes, at);
      return rest && { text: text + rest.text, end: rest.end };
    }
    text += bytes.charAt(at);
    at += 1;
  }
  return { text, end: at };
}

/**
 * Splits a line like Redis's `sdssplitargs`: on whitespace, with escapes in `"…"` but not in `'…'`. Returns undefined
 * for unbalanced quotes, which Redis rejects.
 */
export function redisWords(line: string): readonly string[] | undefined {
  // Escapes denote bytes, so parse the line as bytes and decode each word afterwards.
  const bytes = Buffer.from(line, 'utf8').toString('latin1');
  const words: string[] = [];
  let at = 0;
  for (;;) {
    while (/[\s\0]/.test(bytes.charAt(at))) at += 1;
    if (at >= bytes.length) return words;
    const token = word(bytes, at);
    if (token === undefined) return undefined;
    words.push(Buffer.from(token.text, 'latin1').toString('utf8'));
    at = token.end;
  }
}

/** Quotes a word if necessary, in the same way as `CONFIG REWRITE` (`sdscatrepr`). */
export function quoteRedisWord(text: string): string {
  if (/^[\x21-\x7e]+$/.test(text) && !/["'\\]/.test(text)) return text;
  const bytes = Buffer.from(text, 'utf8').toString('latin1');
  const quoted = [...bytes].map((byte) => {
    if (byte === '"' || byte === '\\') return `\\${byte}`;
    const hex = byte.charCodeAt(0).toString(16).padStart(2, '0');
    return NAMES[byte] ?? (/[\x20-\x7e]/.test(byte) ? byte : `\\x${hex}`);
  });
  return `"${quoted.join('')}"`;
}
