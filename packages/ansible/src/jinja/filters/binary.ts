import type { Applied } from '../engine.ts';
import { textOf } from '../values.ts';

/** Encodes a value as UTF-8, and restores the bytes that `b64decode` has escaped. */
export const bytesOf = (value: unknown): Buffer =>
  Buffer.concat(
    textOf(value)
      .split(/([\udc80-\udcff]+)/u)
      .map((part, i) => Buffer.from(part, i % 2 === 0 ? 'utf8' : 'latin1')),
  );

/** Like Python's `surrogateescape`, these keep bytes that are not UTF-8 as lone surrogates. run-task.py restores them. */
export const binaryFilters: Readonly<Record<string, Applied>> = {
  b64decode: (value) => {
    const bytes = Buffer.from(textOf(value), 'base64');
    if (Buffer.from(bytes.toString()).equals(bytes)) return bytes.toString();
    return bytes.toString('latin1').replace(/[\x80-\xff]/g, (byte) => String.fromCharCode(0xdc00 + byte.charCodeAt(0)));
  },
  b64encode: (value) => bytesOf(value).toString('base64'),
};
