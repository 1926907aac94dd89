import { quoteIfNeeded } from '@rolecall/protocol/shell-quote';
import { ResourceError } from '../contract/error.ts';
import type { Protection } from '../contract/footprint.ts';

/** Returns the error for a path that root cannot change because of a file attribute. */
export const protectedError = (path: string, protection: Protection): ResourceError =>
  new ResourceError(
    'file_protected',
    `${path} is ${protection}. To allow the change, run on the host: chattr -${protection === 'immutable' ? 'i' : 'a'} ${quoteIfNeeded(path)}`,
  );
