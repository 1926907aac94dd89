import {
  createHash,
  createPrivateKey,
  createPublicKey,
  generateKeyPairSync,
  type KeyObject,
  type webcrypto,
  X509Certificate,
} from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { writeDurably } from '../../store/disk/write-file.ts';

/** ECDSA on P-256 is universally supported, and its TLS 1.3 handshake is about 25% cheaper than RSA's. */
export const ALGORITHM = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' } as const;

export interface KeyPair {
  readonly privateKey: KeyObject;
  readonly publicKey: KeyObject;
}

/** Loads the key pair at `path`, generating it on first use. The file is readable only by its owner. */
export function loadOrCreateKey(path: string): KeyPair {
  if (!existsSync(path)) {
    const fresh = generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey;
    writeDurably(path, fresh.export({ type: 'pkcs8', format: 'pem' }), 0o600);
  }
  const privateKey = createPrivateKey(readFileSync(path));
  return { privateKey, publicKey: createPublicKey(privateKey) };
}

/** Returns true if `key` is the certificate's private key, in PEM. */
export function matchesKey(certificate: X509Certificate, key: string): boolean {
  try {
    return certificate.checkPrivateKey(createPrivateKey(key));
  } catch {
    return false;
  }
}

/** Returns true if the key file exists and belongs to the certificate. */
export const hasMatchingKey = (certificateFile: string, keyFile: string): boolean =>
  existsSync(keyFile) && matchesKey(new X509Certificate(readFileSync(certificateFile)), readFileSync(keyFile, 'utf8'));

/** Returns the base64 SHA-256 hash of the key's SubjectPublicKeyInfo, as used by curl's `--pinnedpubkey`. */
export const pinOf = (publicKey: KeyObject): string =>
  createHash('sha256')
    .update(publicKey.export({ type: 'spki', format: 'der' }))
    .digest('base64');

/** Parses a PEM public key. Returns undefined unless it is a valid P-256 key. */
export function readPublicKey(pem: string): KeyObject | undefined {
  try {
    const key = createPublicKey({ key: pem, format: 'pem', type: 'spki' });
    return key.asymmetricKeyType === 'ec' && key.asymmetricKeyDetails?.namedCurve === 'prime256v1' ? key : undefined;
  } catch {
    // Not a valid key. The caller reports the error.
    return undefined;
  }
}

export const forVerifying = (key: KeyObject): webcrypto.CryptoKey => key.toCryptoKey(ALGORITHM, true, ['verify']);

export const forSigning = (key: KeyObject): webcrypto.CryptoKey => key.toCryptoKey(ALGORITHM, false, ['sign']);
