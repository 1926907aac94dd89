import { createPrivateKey, createPublicKey, generateKeyPairSync, type KeyObject, X509Certificate } from 'node:crypto';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { compare } from '../contract/compare.ts';
import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import type { Prior } from '../contract/prior.ts';
import type { Observed, Provider, Write } from '../contract/provider.ts';
import { expiryWarnings } from '../host/expiry.ts';
import { capturePaths, restorePaths } from '../host/path-prior.ts';
import { modeText } from '../host/paths.ts';
import { readEach } from '../host/read-each.ts';
import { lookAtFile, MAX_FILE_BYTES, putFile } from '../host/regular-file.ts';
import {
  certificateOf,
  chainOf,
  dayOf,
  fingerprintOf,
  namesIn,
  normalNames,
  pairOf,
  typeOf,
  usagesIn,
} from './inspect.ts';
import { wrongPorts } from './ports.ts';
import { renewalWindow } from './renewal-time.ts';
import type { CertificateParams } from './resource.ts';
import { daysSignedFor, signed, wrongAuthority } from './sign.ts';

export interface CertificateState {
  /** The fingerprint of a supplied certificate. */
  readonly certificate?: string;
  /** The fingerprints of the intermediate certificates that follow a supplied one. */
  readonly chain?: readonly string[];
  readonly names?: readonly string[];
  readonly usages?: readonly string[];
  /** The signer's fingerprint, or `itself`. */
  readonly signedBy?: string;
  /** `valid`, or the reason why the certificate must be reissued. */
  readonly validity?: string;
  /** The key's type, and whether it matches the certificate. */
  readonly key: string;
  readonly access: string;
  readonly keyAccess: string;
  /** One sentence for each port that serves a different certificate. Only set if ports can be checked. */
  readonly ports?: readonly string[];
}

const accessOf = (owner: string, group: string, mode: number): string => `${owner}:${group} ${modeText(mode)}`;

function want(params: CertificateParams): Partial<CertificateState> {
  const { owner, group, mode, keyMode, names, usages, keyType } = params;
  const access = { access: accessOf(owner, group, mode), keyAccess: accessOf(owner, group, keyMode) };
  if (params.pair !== undefined) {
    return {
      certificate: fingerprintOf(certificateOf(params.pair.certificate)),
      chain: chainOf(params.pair.certificate),
      validity: 'valid',
      key: "the certificate's",
      ...access,
    };
  }
  const authority = authorityIn(params);
  const signedBy = authority === undefined ? 'itself' : fingerprintOf(authority);
  return {
    names: normalNames(names),
    usages: [...usages].sort(),
    signedBy,
    validity: validFor(params),
    key: `${keyType}, the certificate's`,
    ...access,
  };
}

/** Returns the CA certificate that must have signed it, or undefined if it is self-signed. */
function authorityIn({ authority, from, trusted }: CertificateParams): X509Certificate | undefined {
  const text = authority?.certificate ?? (from === undefined ? undefined : (trusted ?? ''));
  return text === undefined ? undefined : certificateOf(text);
}

/** Includes the lifetime, so that a plan shows when the next renewal is due. */
const validFor = ({ days }: Pick<CertificateParams, 'days'>): string => `valid (made for ${days} days)`;

/** The certificate and key found on the host. */
interface Found {
  readonly certificate: X509Certificate;
  readonly key: KeyObject | undefined;
}

function stateOf(
  params: CertificateParams,
  { certificate, key }: Found,
): Omit<CertificateState, 'access' | 'keyAccess'> {
  const isPair = key !== undefined && certificate.checkPrivateKey(key);
  if (params.pair !== undefined) {
    const validity = certificate.validToDate.getTime() <= Date.now() ? endedOn(certificate) : 'valid';
    return {
      certificate: fingerprintOf(certificate),
      validity,
      key: isPair ? "the certificate's" : "not the certificate's",
    };
  }
  const type = key === undefined ? 'none' : typeOf(key);
  return {
    names: namesIn(certificate),
    usages: usagesIn(certificate),
    signedBy: signerOf(params, certificate),
    validity: validityOf(params, certificate),
    key: `${type}, ${isPair ? "the certificate's" : "not the certificate's"}`,
  };
}

function signerOf(params: CertificateParams, certificate: X509Certificate): string {
  // During removal, the CA certificate may be a secret whose value isn't available.
  const signer = attempt(() => authorityIn(params));
  if (signer !== undefined && certificate.checkIssued(signer) && certificate.verify(signer.publicKey))
    return fingerprintOf(signer);
  return certificate.verify(certificate.publicKey)
    ? 'itself'
    : `another authority (${certificate.issuer.replaceAll('\n', ', ')})`;
}

const endedOn = ({ validToDate }: Pick<X509Certificate, 'validToDate'>): string => `expired on ${dayOf(validToDate)}`;

function validityOf(params: CertificateParams, { validFromDate, validToDate }: X509Certificate): string {
  const now = Date.now();
  const window = renewalWindow(params, { validFromDate, validToDate });
  if (validToDate.getTime() <= now) return endedOn({ validToDate });
  if (validFromDate.getTime() > now) return `not valid until ${dayOf(validFromDate)}`;
  if (validToDate.getTime() - now <= window) return `expires on ${dayOf(validToDate)}, due for renewal`;
  const ca = attempt(() => authorityIn(params));
  return validFor({ days: daysSignedFor({ validFromDate, validToDate }, ca) ?? params.days });
}

async function read(host: Host, params: CertificateParams): Promise<Observed<CertificateState>> {
  const [file, keyFile] = [await lookAtFile(host, params.path), await lookAtFile(host, params.keyPath)];
  if (file.is === 'unknown') return file;
  if (keyFile.is === 'unknown') return keyFile;
  if (file.is === 'absent') return { is: 'absent' };
  const certificate = attempt(() => new X509Certificate(Buffer.from(file.bytes ?? [])));
  const key = keyFile.is === 'absent' ? undefined : attempt(() => createPrivateKey(Buffer.from(keyFile.bytes ?? [])));
  const { owner, group, mode } = file.entry;
  const access = {
    access: accessOf(owner, group, mode),
    keyAccess:
      keyFile.is === 'absent' ? 'none' : accessOf(keyFile.entry.owner, keyFile.entry.group, keyFile.entry.mode),
  };
  if (certificate === undefined) return { is: 'present', state: { key: 'no matching certificate', ...access } };
  const chain = params.pair && { chain: chainOf(new TextDecoder().decode(file.bytes)) };
  const state = { ...stateOf(params, { certificate, key }), ...chain, ...access };
  const wrong = await wrongPorts(host, params.ports ?? [], certificate);
  return {
    is: 'present',
    state: wrong.length === 0 ? state : { ...state, ports: wrong.map((mismatch) => mismatch.sentence) },
  };
}

/**
 * Returns the reason why the supplied pair or CA is unusable. `read` skips this check, because it must work without
 * secret values.
 */
function validatePair({ path, pair, authority }: CertificateParams): string | undefined {
  if (pair !== undefined) {
    const { certificate, key } = pairOf(pair);
    if (!certificate.checkPrivateKey(key)) return `the key for ${path} does not match its certificate.`;
    if (certificate.validToDate.getTime() < Date.now())
      return `the certificate for ${path} expired on ${dayOf(certificate.validToDate)}.`;
  }
  return authority === undefined ? undefined : wrongAuthority(path, authority);
}

const attempt = <T>(parse: () => T): T | undefined => {
  try {
    return parse();
  } catch {
    return undefined;
  }
};

const encoder = new TextEncoder();

async function write(host: Host, { params, found }: Write<CertificateParams, CertificateState>): Promise<void> {
  const { path, keyPath, owner, group, mode, keyMode } = params;
  const wrong = validatePair(params);
  if (wrong !== undefined)
    throw new ResourceError('bad_pair', wrong, {
      hint: 'Nothing was written. Provide a valid certificate and its key.',
    });
  if (found.is === 'present' && isContentUpToDate(want(params), found.state)) {
    await host.setAttributes(keyPath, { owner, group, mode: keyMode });
    return host.setAttributes(path, { owner, group, mode });
  }
  const [key, text] =
    params.pair === undefined ? await generate(host, params) : [pairOf(params.pair).key, params.pair.certificate];
  // Write the key first. If we are interrupted, the mismatch is detected and repaired.
  await putFile(host, keyPath, { content: encoder.encode(pemOf(key)), owner, group, mode: keyMode });
  await putFile(host, path, { content: encoder.encode(`${text.trim()}\n`), owner, group, mode });
}

const isContentUpToDate = (
  desired: Partial<CertificateState>,
  { access, keyAccess, ...found }: CertificateState,
): boolean =>
  compare({ ...desired, access, keyAccess }, { is: 'present', state: { ...found, access, keyAccess } }).length === 0;

const pemOf = (key: KeyObject): string => key.export({ type: 'pkcs8', format: 'pem' }).toString();

async function generate(host: Host, params: CertificateParams): Promise<readonly [KeyObject, string]> {
  const key = (await reusableKey(host, params)) ?? newKey(params.keyType);
  if (params.from === 'controller') return [key, await signedByController(host, params, key)];
  return [key, signed(params, key, params.authority)];
}

async function signedByController(host: Host, { path, names }: CertificateParams, key: KeyObject): Promise<string> {
  const text = await host.certify?.({ path, names, key });
  if (text === undefined) throw new ResourceError('no_controller', `cannot sign ${path}: no controller is available.`);
  return text;
}

/**
 * Reuses the existing key if it has the desired type, so that a program that starts between the two writes still finds
 * a matching pair.
 */
async function reusableKey(host: Host, { keyPath, keyType, owner }: CertificateParams): Promise<KeyObject | undefined> {
  const entry = await host.stat(keyPath);
  if (entry?.type !== 'file' || (entry.mode & 0o007) !== 0 || entry.size > MAX_FILE_BYTES) return undefined;
  // The key is rewritten for `owner`, who must not gain another user's key that way.
  const bytes = await host.readFile(keyPath, { owner });
  const key = attempt(() => createPrivateKey(Buffer.from(bytes)));
  return key !== undefined && typeOf(key) === keyType ? key : undefined;
}

function newKey(type: CertificateParams['keyType']): KeyObject {
  switch (type) {
    case 'ec':
      return generateKeyPairSync('ec', { namedCurve: 'prime256v1' }).privateKey;
    case 'rsa':
      return generateKeyPairSync('rsa', { modulusLength: 3072 }).privateKey;
    case 'ed25519':
      return generateKeyPairSync('ed25519').privateKey;
  }
}

/** Returns a certificate's expiry in milliseconds since the epoch, or undefined if it is missing or unreadable. */
const expiryOf = (find: (() => X509Certificate | undefined) | undefined): number | undefined =>
  find && attempt(find)?.validToDate.getTime();

/** Returns the fingerprint of the key at `path`. */
async function keyFingerprint(host: Host, path: string): Promise<string | null> {
  const file = await lookAtFile(host, path);
  if (file.is !== 'file') return null;
  const key = attempt(() => createPublicKey(Buffer.from(file.bytes ?? [])));
  return key === undefined ? 'unreadable' : fingerprintOf(key);
}

/** Records only the key's fingerprint, never the key itself. */
async function capture(host: Host, { path, keyPath }: CertificateParams): Promise<Prior> {
  return { paths: await capturePaths(host, [path]), state: { key: await keyFingerprint(host, keyPath) } };
}

async function restore(host: Host, { keyPath }: CertificateParams, { paths = {}, state = {} }: Prior): Promise<void> {
  const now = await keyFingerprint(host, keyPath);
  if (typeof state.key === 'string' && state.key !== now) {
    throw new ResourceError('no_prior', `the old key in ${keyPath} cannot be restored: keys are not kept.`, {
      hint: 'Apply the site that provided or generated it.',
    });
  }
  await restorePaths(host, paths);
  if (state.key === null && now !== null) await host.removeEntry(keyPath);
}

/** Manages certificates with Node's crypto module, so hosts don't need the OpenSSL tools. */
export const certificateProvider: Provider<CertificateParams, CertificateState> = {
  want,
  warnings: (params, state) => [
    ...expiryWarnings('certificate_expires', {
      'the given certificate': expiryOf(params.pair && (() => certificateOf(params.pair?.certificate ?? ''))),
      'its authority': expiryOf(() => authorityIn(params)),
    }),
    ...(state?.ports ?? []).map((message) => diagnostic('certificate_not_served', message)),
  ],
  warningsAboutEdit: ({ keyPath: old }, { keyPath }) =>
    old === keyPath ? [] : [diagnostic('old_key_left', `the previous key stays in ${old}`, `declare absent('${old}')`)],
  read: (host, desired) => readEach(desired, (params) => read(host, params)),
  async write(host, changes) {
    for (const change of changes) await write(host, change);
  },
  footprint: () => ({}),
  capture,
  restore,
  async remove(host, { path, keyPath }) {
    for (const file of [path, keyPath]) if ((await host.stat(file))?.type === 'file') await host.removeEntry(file);
  },
};
