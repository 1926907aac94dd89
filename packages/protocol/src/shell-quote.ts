/** Quotes text as one word of a POSIX shell script. */
export const shellQuote = (text: string): string => `'${text.replaceAll("'", String.raw`'\''`)}'`;
