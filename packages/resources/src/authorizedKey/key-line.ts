import { ended, endOf, linesOf, type TextLine, textOf } from '../host/text-lines.ts';

/** A public key as it stands in a `.pub` file: type, base64, comment, with any blanks between them and around. */
export const PUBLIC_KEY =
  /^\s*(ssh-(?:ed25519|rsa|dss)|ecdsa-sha2-nistp(?:256|384|521)|sk-(?:ssh-ed25519|ecdsa-sha2-nistp256)@openssh\.com)[ \t]+(AAAA[A-Za-z0-9+/]+={0,2})(?:[ \t]+([^\n\r]*\S))?\s*$/;

/** What tells one key from another. */
export const blobOf = (key: string): string => PUBLIC_KEY.exec(key)?.[2] ?? '';

/** A key as one line, with one blank between its parts. */
export const oneLine = (key: string): string => {
  const [, type = '', blob = '', comment] = PUBLIC_KEY.exec(key) ?? [];
  return [type, blob, ...(comment === undefined ? [] : [comment])].join(' ');
};

/** Letters of others may be bytes that JavaScript takes for blanks, so these alone are. */
const BLANKS = /[ \t\r]+/;
const isOf =
  (blob: string) =>
  ({ text }: TextLine): boolean =>
    !/^[ \t]*#/.test(text) && text.split(BLANKS).includes(blob);

/** The line that holds a key, as it stands there; all of them where there are several. */
export function keyLine(text: string, blob: string): string | undefined {
  const found = linesOf(text).filter(isOf(blob));
  return found.length === 0 ? undefined : found.map((line) => line.text.replace(/^[ \t]+|[ \t\r]+$/g, '')).join('\n');
}

/** The text with this line for a key: where its first one was, else at the end. */
export function setKeyLine(text: string, blob: string, line: string): string {
  const lines = linesOf(text);
  const isIt = isOf(blob);
  const made = { text: line, end: endOf(lines) };
  const first = lines.findIndex(isIt);
  if (first === -1) return textOf([...ended(lines), made]);
  return textOf(lines.flatMap((each, at) => (at === first ? [made] : isIt(each) ? [] : [each])));
}

/** The text without a key. */
export const removeKeyLine = (text: string, blob: string): string => {
  const isIt = isOf(blob);
  return textOf(linesOf(text).filter((line) => !isIt(line)));
};

/** The key of a line. Its options and its comment may contain text that looks like another key. sshd knows no escape but `\"`. */
const keyIn = (line: string): string | undefined =>
  line
    .replace(/\\"/g, '')
    .replace(/"[^"]*"/g, '')
    .split(BLANKS)
    .find((word) => word.startsWith('AAAA'));

const isOther = (allowed: readonly string[], { text }: TextLine): boolean =>
  !/^[ \t\r]*(#|$)/.test(text) && !allowed.includes(keyIn(text) ?? '');

/** Returns the lines with any key but the allowed ones. */
export const otherKeyLines = (text: string, allowed: readonly string[]): readonly string[] =>
  linesOf(text).flatMap((line) => (isOther(allowed, line) ? [line.text] : []));

export const removeOtherKeys = (text: string, allowed: readonly string[]): string =>
  textOf(linesOf(text).filter((line) => !isOther(allowed, line)));

/** Returns the text with those of the lines appended that it does not have. */
export function addLines(text: string, added: readonly string[]): string {
  const lines = linesOf(text);
  const missing = added.filter((line) => !lines.some((there) => there.text === line));
  return textOf([...ended(lines), ...missing.map((line) => ({ text: line, end: endOf(lines) }))]);
}
