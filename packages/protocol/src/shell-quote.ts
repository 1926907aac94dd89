/** Quotes text as one word of a POSIX shell script. */
export const shellQuote = (text: string): string => `'${text.replaceAll("'", String.raw`'\''`)}'`;

/** Quotes text only if a shell would not read it as one literal word. */
export const quoteIfNeeded = (text: string): string => (/^[\w@%+=:,./-]+$/.test(text) ? text : shellQuote(text));

/**
 * Formats a command for display, so that a shell would read the same arguments. `redact` runs first, because quoting
 * can change a secret's text. If a secret spans several arguments, the line is redacted as a whole and not quoted.
 */
export function shellLine(argv: readonly string[], redact = (text: string): string => text): string {
  const [words, whole] = [argv.map((word) => redact(word)), redact(argv.join(' '))];
  return whole === words.join(' ') ? words.map(quoteIfNeeded).join(' ') : whole;
}
