import { createHash, createPrivateKey, createPublicKey, sign, verify } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { CA_KEY } from '../../auth/secrets/shared-keys.ts';

/** Identifies a controller by its CA's private key, in PEM. The certificate alone is not enough. */
export function fingerprintOfKey(pem: Buffer): string {
  const key = createPrivateKey(pem);
  const publicKey = createPublicKey(key);
  const encoded = publicKey.export({ type: 'spki', format: 'der' });
  // A key file contains its public key, which anyone can copy from the certificate.
  if (!verify('sha256', encoded, publicKey, sign('sha256', encoded, key))) throw new Error(`${CA_KEY} is damaged`);
  return createHash('sha256').update(encoded).digest('hex');
}

export const controllerFingerprint = async (data: string): Promise<string> =>
  fingerprintOfKey(await readFile(join(data, CA_KEY)));
