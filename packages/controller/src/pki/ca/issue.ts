import 'reflect-metadata';
import { type KeyObject, randomBytes } from 'node:crypto';
import { isIP } from 'node:net';
import {
  AuthorityKeyIdentifierExtension,
  BasicConstraintsExtension,
  ExtendedKeyUsage,
  ExtendedKeyUsageExtension,
  type Extension,
  type GeneralName,
  KeyUsageFlags,
  KeyUsagesExtension,
  PublicKey,
  SubjectAlternativeNameExtension,
  SubjectKeyIdentifierExtension,
  X509CertificateGenerator,
} from '@peculiar/x509';
import { ALGORITHM, forSigning, forVerifying, type KeyPair } from './key.ts';

const DAY_MS = 86_400_000;
/** Certificates are backdated by this much to tolerate clock skew. */
const BACKDATE_MS = 5 * 60_000;
export const CA_DAYS = 3_650;
/** The longest lifetime that browsers and most TLS clients accept. */
export const SERVER_DAYS = 397;
/**
 * Agents renew during the last third of this period. A stolen key is therefore useful for at most three months, and a
 * host can be powered off for a month and still reconnect.
 */
export const HOST_DAYS = 90;

export const CA_NAME = 'CN=Rolecall controller authority';

/** An issued certificate. */
export interface Issued {
  readonly pem: string;
  /** Hexadecimal, lower case. */
  readonly serial: string;
  /** Expiry time, in milliseconds since the epoch. */
  readonly notAfter: number;
}

interface Subject {
  readonly name: string;
  /** Name of the signing CA. Defaults to the host CA. */
  readonly issuer?: string;
  readonly key: KeyObject;
  readonly days: number;
  readonly extensions: readonly Extension[];
}

export const issueCa = (ca: KeyPair, name = CA_NAME): Promise<Issued> =>
  issue(ca, {
    name,
    issuer: name,
    key: ca.publicKey,
    days: CA_DAYS,
    extensions: [
      new BasicConstraintsExtension(true, 0, true),
      new KeyUsagesExtension(KeyUsageFlags.keyCertSign | KeyUsageFlags.cRLSign, true),
    ],
  });

/**
 * Issues the controller's server certificate for the host names and IP addresses in `names`. Only expiry tests set
 * `days`.
 */
export const issueServer = (
  ca: KeyPair,
  key: KeyObject,
  names: readonly string[],
  days = SERVER_DAYS,
): Promise<Issued> =>
  issue(ca, {
    name: 'CN=Rolecall controller',
    key,
    days,
    extensions: leaf(
      ExtendedKeyUsage.serverAuth,
      names.map((value) => ({ type: isIP(value) === 0 ? 'dns' : 'ip', value }) as const),
    ),
  });

/** Issues a host certificate, which contains only the id that the controller assigned. Only expiry tests set `days`. */
export const issueHost = (ca: KeyPair, key: KeyObject, hostId: string, days = HOST_DAYS): Promise<Issued> =>
  issue(ca, {
    name: `CN=${hostId}`,
    key,
    days,
    extensions: leaf(ExtendedKeyUsage.clientAuth, [{ type: 'url', value: hostUri(hostId) }]),
  });

export interface RelaySubject {
  readonly name: string;
  readonly url: string;
}

/** Issues a relay's certificate. It is a client of the controller, and a server only under the host name in its URL. */
export function issueRelay(ca: KeyPair, key: KeyObject, { name, url }: RelaySubject, days: number): Promise<Issued> {
  const host = hostnameOf(url);
  const names = new SubjectAlternativeNameExtension([
    { type: 'url', value: relayUri(name) },
    { type: isIP(host) === 0 ? 'dns' : 'ip', value: host },
  ]);
  const extensions = [...usedFor(ExtendedKeyUsage.serverAuth, ExtendedKeyUsage.clientAuth), names];
  return issue(ca, { name: 'CN=Rolecall relay', key, days, extensions });
}

export const relayUri = (name: string): string => `rolecall:relay:${name}`;

/** Returns a URL's host as a certificate names it: without brackets or a trailing dot. */
export const hostnameOf = (url: string): string => new URL(url).hostname.replace(/^\[|\]$|\.+$/g, '');

/** Contents of a service certificate. */
export interface ServiceSubject {
  /** Host names and addresses, at least one. */
  readonly names: readonly string[];
  readonly usages: readonly ('server' | 'client')[];
  readonly key: KeyObject;
  readonly days: number;
}

const USAGES = { server: ExtendedKeyUsage.serverAuth, client: ExtendedKeyUsage.clientAuth } as const;
/** Maximum length of a common name (RFC 5280). Many clients reject longer ones. */
const MAX_COMMON_NAME = 64;

/** Issues a service certificate, signed by the CA named `issuer`. */
export function issueService(
  ca: KeyPair,
  issuer: string,
  { names, usages, key, days }: ServiceSubject,
): Promise<Issued> {
  const typed = names.map((value) => ({ type: isIP(value) === 0 ? 'dns' : 'ip', value }) as const);
  const common = typed.find(({ type, value }) => type === 'dns' && value.length <= MAX_COMMON_NAME);
  // Legacy RSA key exchange requires the keyEncipherment usage.
  const forRsa = key.asymmetricKeyType === 'rsa' ? KeyUsageFlags.keyEncipherment : 0;
  return issue(ca, {
    name: common === undefined ? '' : `CN=${common.value}`,
    issuer,
    key,
    days,
    extensions: [
      new BasicConstraintsExtension(false, undefined, true),
      new KeyUsagesExtension(KeyUsageFlags.digitalSignature | forRsa, true),
      new ExtendedKeyUsageExtension(usages.map((usage) => USAGES[usage])),
      new SubjectAlternativeNameExtension(typed, common === undefined),
    ],
  });
}
/**
 * Issues the certificate for the key that signs the list of admitted packs. It is valid for code signing only, so it is
 * not interchangeable with a host or server certificate.
 */
export const issuePacks = (ca: KeyPair, key: KeyObject, days = SERVER_DAYS): Promise<Issued> =>
  issue(ca, { name: 'CN=Rolecall packs', key, days, extensions: usedFor(ExtendedKeyUsage.codeSigning) });

export const hostUri = (hostId: string): string => `rolecall:host:${hostId}`;

const leaf = (usage: ExtendedKeyUsage, names: readonly { type: GeneralName['type']; value: string }[]): Extension[] => [
  ...usedFor(usage),
  new SubjectAlternativeNameExtension([...names]),
];

const usedFor = (...usages: ExtendedKeyUsage[]): Extension[] => [
  new BasicConstraintsExtension(false, undefined, true),
  new KeyUsagesExtension(KeyUsageFlags.digitalSignature, true),
  new ExtendedKeyUsageExtension(usages),
];

async function issue(ca: KeyPair, subject: Subject): Promise<Issued> {
  const [caKey, subjectKey] = [forVerifying(ca.publicKey), spkiOf(subject.key)];
  const now = Date.now();
  const lifetimeMs = subject.days * DAY_MS;
  const certificate = await X509CertificateGenerator.create({
    serialNumber: serialNumber(),
    subject: subject.name,
    issuer: subject.issuer ?? CA_NAME,
    notBefore: new Date(now - Math.min(BACKDATE_MS, Math.abs(lifetimeMs) / 10)),
    notAfter: new Date(now + lifetimeMs),
    publicKey: subjectKey,
    signingKey: forSigning(ca.privateKey),
    signingAlgorithm: ALGORITHM,
    extensions: [
      ...subject.extensions,
      await SubjectKeyIdentifierExtension.create(subjectKey),
      await AuthorityKeyIdentifierExtension.create(caKey),
    ],
  });
  return {
    pem: `${certificate.toString('pem')}\n`,
    serial: certificate.serialNumber.toLowerCase(),
    notAfter: certificate.notAfter.getTime(),
  };
}

/** Converts a key via its SPKI encoding, because a service may use a key type other than the CA's P-256. */
const spkiOf = (key: KeyObject): PublicKey => new PublicKey(key.export({ type: 'spki', format: 'der' }));

/**
 * Returns a random 16-byte serial number. It is positive and has no leading zeros, so that all tools format it
 * identically (RFC 5280 section 4.1.2.2).
 */
function serialNumber(): string {
  const bytes = randomBytes(16);
  bytes[0] = ((bytes[0] ?? 0) & 0x7f) | 0x40;
  return bytes.toString('hex');
}
