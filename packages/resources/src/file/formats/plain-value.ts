import { ResourceError } from '../../contract/error.ts';
import { endsInBackslash } from './line-format.ts';

/** Throws if the value contains a line break. The message omits the value, because it may be a secret. */
export function onOneLine(key: string, value: string): string {
  if (!/[\n\r\0]/.test(value)) return value;
  throw new ResourceError(
    'bad_value',
    `the value of the key ${key} contains a line break, which this format does not support.`,
    {
      hint: 'Remove the line break from the value.',
    },
  );
}

/** Throws if the value ends in a backslash, which would continue it onto the next line. */
export function withoutOpenEnd(key: string, value: string): string {
  if (!endsInBackslash(value)) return value;
  throw new ResourceError('bad_value', `the value of the key ${key} ends in "\\", which would join the next line.`);
}
