import { createHash, createPublicKey, type KeyObject, randomBytes, sign, X509Certificate } from 'node:crypto';
import { isIP } from 'node:net';
import { ResourceError } from '../contract/error.ts';
import {
  bits,
  empty,
  explicitTag,
  implicitTag,
  inside,
  integer,
  octets,
  oid,
  sequence,
  set,
  time,
  utf8,
  yes,
} from './der.ts';

/** A signing CA. */
export interface Issuer {
  readonly certificate: X509Certificate;
  readonly key: KeyObject;
}

/** The contents of a certificate to issue. */
export interface Subject {
  readonly names: readonly string[];
  readonly usages: readonly ('server' | 'client')[];
  readonly key: KeyObject;
  readonly notBefore: Date;
  readonly notAfter: Date;
}

const SIGNATURES: Readonly<Record<string, Buffer>> = {
  ec: sequence(oid('1.2.840.10045.4.3.2')),
  rsa: sequence(oid('1.2.840.113549.1.1.11'), empty),
  ed25519: sequence(oid('1.3.101.112')),
};
const USAGES = { server: oid('1.3.6.1.5.5.7.3.1'), client: oid('1.3.6.1.5.5.7.3.2') };
const COMMON_NAME = oid('2.5.4.3');
/** The limit from RFC 5280. Many implementations reject longer common names. */
const MAX_COMMON_NAME = 64;

function signatureOf(key: KeyObject): Buffer {
  const known = SIGNATURES[key.asymmetricKeyType ?? ''];
  if (known !== undefined) return known;
  throw new ResourceError('bad_key', `cannot sign certificates with a key of type ${key.asymmetricKeyType}.`, {
    hint: 'Use an EC, RSA or Ed25519 key.',
  });
}

const publicDer = (key: KeyObject): Buffer =>
  (key.type === 'private' ? createPublicKey(key) : key).export({ type: 'spki', format: 'der' });

/** Returns the SHA-1 hash of the public key bits (RFC 5280, section 4.2.1.2). */
const keyIdentifier = (key: KeyObject): Buffer => {
  const [, keyBits = Buffer.alloc(0)] = inside(publicDer(key));
  // Skip the tag, the length and the unused-bits count.
  const content = keyBits.subarray(keyBits.length - lengthOf(keyBits) + 1);
  return createHash('sha1').update(content).digest();
};

const lengthOf = (bytes: Buffer): number => {
  const first = bytes[1] ?? 0;
  return first < 0x80 ? first : bytes.readUIntBE(2, first & 0x7f);
};

/** Returns a certificate's subject in its original encoding, because the issuer name must match byte for byte. */
function subjectOf(certificate: X509Certificate): Buffer {
  const [body = Buffer.alloc(0)] = inside(certificate.raw);
  const fields = inside(body);
  // Skip the optional version field.
  const [, , , , subject] = fields[0]?.[0] === 0xa0 ? fields.slice(1) : fields;
  if (subject === undefined) throw new ResourceError('bad_authority', 'cannot parse the CA certificate.');
  return subject;
}

const extension = (id: string, content: Buffer, critical = false): Buffer =>
  sequence(oid(id), ...(critical ? [yes] : []), octets(content));

function nameOf(name: string): Buffer {
  if (isIP(name) === 0) return implicitTag(2, Buffer.from(name));
  return implicitTag(7, addressBytes(name));
}

/** Returns an IP address in network byte order. */
export function addressBytes(address: string): Buffer {
  if (isIP(address) === 4) return Buffer.from(address.split('.').map(Number));
  // The URL parser normalizes every IPv6 notation.
  const plain = new URL(`http://[${address}]/`).hostname.slice(1, -1);
  const [head = '', tail] = plain.split('::');
  const groupsOf = (text: string): string[] => (text === '' ? [] : text.split(':'));
  const [before, after] = [groupsOf(head), groupsOf(tail ?? '')];
  const zeros = Array.from({ length: 8 - before.length - after.length }, () => '0');
  return Buffer.from([...before, ...zeros, ...after].map((group) => group.padStart(4, '0')).join(''), 'hex');
}

function extensionsOf({ names, usages, key }: Subject, issuerKey: KeyObject): Buffer {
  // digitalSignature, plus keyEncipherment for legacy RSA key exchange.
  const keyUsage = key.asymmetricKeyType === 'rsa' ? bits(Buffer.from([0xa0]), 5) : bits(Buffer.from([0x80]), 7);
  const isUnnamed = names.every((name) => isIP(name) !== 0 || name.length > MAX_COMMON_NAME);
  return sequence(
    extension('2.5.29.19', sequence(), true),
    extension('2.5.29.15', keyUsage, true),
    extension('2.5.29.37', sequence(...usages.map((usage) => USAGES[usage]))),
    extension('2.5.29.17', sequence(...names.map(nameOf)), isUnnamed),
    extension('2.5.29.14', octets(keyIdentifier(key))),
    extension('2.5.29.35', sequence(implicitTag(0, keyIdentifier(issuerKey)))),
  );
}

/** Uses the first DNS name as the common name, where people expect it. Empty if no name is suitable. */
function distinguishedName(names: readonly string[]): Buffer {
  const common = names.find((name) => isIP(name) === 0 && name.length <= MAX_COMMON_NAME);
  return common === undefined ? sequence() : sequence(set(sequence(COMMON_NAME, utf8(common))));
}

/** Issues an X.509 v3 certificate as PEM. It is self-signed if there is no issuer. */
export function issue(subject: Subject, issuer: Issuer | undefined): string {
  const signer = issuer?.key ?? subject.key;
  const algorithm = signatureOf(signer);
  const subjectName = distinguishedName(subject.names);
  const body = sequence(
    explicitTag(0, integer(Buffer.from([2]))),
    integer(Buffer.concat([Buffer.from([0x40 | ((randomBytes(1)[0] ?? 0) >> 2)]), randomBytes(15)])),
    algorithm,
    issuer === undefined ? subjectName : subjectOf(issuer.certificate),
    sequence(time(subject.notBefore), time(subject.notAfter)),
    subjectName,
    publicDer(subject.key),
    explicitTag(3, extensionsOf(subject, signer)),
  );
  const signature = sign(signer.asymmetricKeyType === 'ed25519' ? null : 'sha256', body, signer);
  return new X509Certificate(sequence(body, algorithm, bits(signature))).toString();
}
