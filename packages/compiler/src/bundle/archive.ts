import { HostName, MAX_BLOB_BYTES } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { z } from 'zod';

/** A file name in an archive. A leading slash and `..` are rejected, so it cannot escape the target directory. */
const name = z.string().regex(/^(?!\.)[A-Za-z0-9._-]+(\/(?!\.)[A-Za-z0-9._-]+){0,3}$/);

/** A site with its roles and files, as one content-addressed document. */
const Archive = z.strictObject({
  schema: z.literal('rolecall/bundle/1'),
  /** The entry module. */
  entry: name,
  /** Base64 file contents by name. */
  files: z.record(name, z.base64()),
  /** The source map of `entry`. Used by the controller, and not visible to the site. */
  map: z.string(),
  /** Path of the site file, for display. */
  site: z.string().max(4096),
  /**
   * Whether the evaluator caches input shared between calls. Bundles from the first release get the full input every
   * time.
   */
  keeps: z.literal(true).optional(),
  /** The hosts that `enrolled()` selected, sorted. The controller adds them when it plans. */
  enrolled: z.array(HostName).max(100_000).optional(),
});
export type Archive = z.infer<typeof Archive>;

/** Throws `bad_bundle` for anything that `encodeArchive` did not write. */
export function decodeArchive(content: Uint8Array): Archive {
  if (content.byteLength > MAX_BLOB_BYTES) throw new ControllerError('bad_bundle', 'the bundle is too large');
  try {
    return Archive.parse(JSON.parse(Buffer.from(content).toString('utf8')));
  } catch (cause) {
    throw new ControllerError('bad_bundle', 'the blob is not a site bundle', { cause });
  }
}
