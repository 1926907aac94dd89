import { createHash, createPrivateKey, createPublicKey, KeyObject, X509Certificate } from 'node:crypto';
import { isIP } from 'node:net';
import { ResourceError } from '../contract/error.ts';
import type { Issuer } from './issue.ts';

/** A certificate and its key, both as PEM. */
export interface PemPair {
  readonly certificate: string;
  readonly key: string;
}

export const dayOf = (date: Date): string => date.toISOString().slice(0, 10);

/** Returns a 20-digit fingerprint, which is distinctive enough and fits on a line. */
export function fingerprintOf(source: X509Certificate | KeyObject): string {
  const bytes = source instanceof KeyObject ? publicBytes(source) : source.raw;
  return createHash('sha256').update(bytes).digest('hex').slice(0, 20);
}

const publicBytes = (key: KeyObject): Buffer =>
  (key.type === 'private' ? createPublicKey(key) : key).export({ type: 'spki', format: 'der' });

/** Parses a certificate and key. Throws if either is invalid, without including the key in the message. */
export function pairOf({ certificate, key }: PemPair): Issuer {
  return { certificate: certificateOf(certificate), key: keyOf(key) };
}

export const authorityOf = pairOf;

/** Parses the first certificate in a PEM text. */
export function certificateOf(text: string): X509Certificate {
  try {
    return new X509Certificate(text);
  } catch {
    throw new ResourceError('bad_certificate', 'the given certificate is not valid PEM.');
  }
}

/** Returns a fingerprint for each certificate after the first in a PEM text. */
export const chainOf = (text: string): readonly string[] =>
  [...text.matchAll(/-----BEGIN CERTIFICATE-----([^-]*)-----END/g)]
    .slice(1)
    .map(([, base64 = '']) => createHash('sha256').update(Buffer.from(base64, 'base64')).digest('hex').slice(0, 20));

function keyOf(text: string): KeyObject {
  try {
    return createPrivateKey(text);
  } catch {
    throw new ResourceError('bad_key', 'the given private key is not valid PEM, or needs a password.');
  }
}

/** Returns the `keyType` of a key. A curve or size that we don't generate is appended. */
export function typeOf(key: KeyObject): string {
  const { asymmetricKeyType: type = 'none', asymmetricKeyDetails: details } = key;
  if (type === 'ec' && details?.namedCurve !== 'prime256v1') return `ec ${details?.namedCurve}`;
  return type === 'rsa' && details?.modulusLength !== 3072 ? `rsa ${details?.modulusLength}` : type;
}

/** Normalizes names for comparison: canonical addresses, lowercase, sorted and deduplicated. */
export const normalNames = (names: readonly string[]): readonly string[] => [...new Set(names.map(normalName))].sort();

const normalName = (name: string): string =>
  isIP(name) === 6 ? new URL(`http://[${name}]/`).hostname.slice(1, -1) : name.toLowerCase();

/** Parses Node's format: `DNS:a.example, IP Address:10.0.0.1`. */
export function namesIn({ subjectAltName }: X509Certificate): readonly string[] {
  const names = (subjectAltName ?? '').split(', ').filter((entry) => entry !== '');
  return normalNames(names.map((entry) => entry.replace(/^(DNS|IP Address):/, '')));
}

const USAGES: Readonly<Record<string, string>> = { '1.3.6.1.5.5.7.3.1': 'server', '1.3.6.1.5.5.7.3.2': 'client' };

export const usagesIn = ({ keyUsage }: X509Certificate): readonly string[] =>
  [...((keyUsage as readonly string[] | undefined) ?? [])].map((id) => USAGES[id] ?? id).sort();
