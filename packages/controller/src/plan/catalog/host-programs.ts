import { decodeArchive } from '@rolecall/compiler/archive';
import type { Sha256 } from '@rolecall/protocol';
import { programChecksum } from '@rolecall/protocol/host-programs';
import type { BlobGrants } from '../../contract/hub.ts';

/** Stores each host program in a site's bundle as a blob, so that hosts can download it. Returns their checksums. */
export async function storeHostPrograms(blobs: BlobGrants, bundle: Uint8Array): Promise<readonly Sha256[]> {
  const stored: Sha256[] = [];
  for (const [name, content] of Object.entries(decodeArchive(bundle).files))
    if (programChecksum(name) !== undefined) stored.push(await blobs.put(Buffer.from(content, 'base64')));
  return stored;
}
