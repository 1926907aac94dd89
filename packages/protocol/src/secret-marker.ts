import type { SecretName } from './secret.ts';

const OPEN = '\u{E000}secret:';
const CLOSE = '\u{E001}';

/**
 * Returns the placeholder for a secret's value. It uses Unicode private-use characters, which don't occur in
 * configuration files, so ordinary text can't be mistaken for a marker.
 */
export const secretMarker = (name: SecretName): string => `${OPEN}${name}${CLOSE}`;

const MARKERS = /\u{E000}secret:([A-Za-z0-9._/-]{1,200})\u{E001}/gu;

/** Returns the distinct secrets that a text refers to, in order of appearance. */
export function secretsIn(text: string): readonly SecretName[] {
  // `matchAll` copies its pattern, which is slow, and most texts have no secret.
  if (text.search(MARKERS) === -1) return [];
  return [...new Set([...text.matchAll(MARKERS)].map((match) => match[1] as SecretName))];
}

/** Replaces every marker in `text` with the value that `lookup` returns for its name. */
export const fillSecrets = (text: string, lookup: (name: SecretName) => string): string =>
  text.replace(MARKERS, (_, name: SecretName) => lookup(name));
