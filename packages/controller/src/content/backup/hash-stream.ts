import { createHash } from 'node:crypto';
import type { Sha256 } from '@rolecall/protocol';

export async function hashOfStream(content: AsyncIterable<Uint8Array>): Promise<Sha256> {
  const hash = createHash('sha256');
  for await (const chunk of content) hash.update(chunk);
  return hash.digest('hex') as Sha256;
}
