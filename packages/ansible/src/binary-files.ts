import { JinjaError } from './jinja/error.ts';

/** A site can only read text, so the import stores other files in base64, with this suffix. */
export const BINARY_SUFFIX = '.rolecall-base64';
/** Marks the content of such a file. run-task.py knows it too. */
const MARKER = '\u{E002}base64\u{E002}';

export const withoutBinarySuffix = (name: string): string =>
  name.endsWith(BINARY_SUFFIX) ? name.slice(0, -BINARY_SUFFIX.length) : name;

/** Reads a file by its original name. `names` are the stored ones. */
export const readStored = (name: string, names: readonly string[], read: (name: string) => string): string =>
  names.includes(`${name}${BINARY_SUFFIX}`) ? `${MARKER}${read(`${name}${BINARY_SUFFIX}`).trim()}` : read(name);

/** Returns the parameters of a `file` resource for the result of `readStored`. */
export const contentParams = (content: string) =>
  content.startsWith(MARKER) ? { content: content.slice(MARKER.length), encoding: 'base64' } : { content };

/** @throws JinjaError if the result of `readStored` is a binary file */
export function requireTextFile(content: string, path: string): string {
  if (content.startsWith(MARKER)) throw new JinjaError('unsupported', `${path} is not text, so it can only be copied`);
  return content;
}
