import { ResourceError } from '@rolecall/resources/error';

/** Creates the error that rejects a whole archive. None of its content is installed. */
export const archiveError = (reason: string): ResourceError =>
  new ResourceError('archive_refused', `cannot unpack the archive: ${reason}`, {
    hint: 'Nothing was unpacked. If you trust this archive, repack it without that entry.',
  });
