import { access, constants } from 'node:fs/promises';
import { tmpdir } from 'node:os';

/** Returns a directory for large temporary files. /tmp is the last resort, because it may be a small tmpfs. */
export async function largeTmpdir(): Promise<string> {
  if (process.env.TMPDIR) return process.env.TMPDIR;
  return access('/var/tmp', constants.W_OK).then(() => '/var/tmp', tmpdir);
}
