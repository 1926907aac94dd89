import { type KeyObject, sign, X509Certificate } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { isIP } from 'node:net';
import { join } from 'node:path';
import type { HostId } from '@rolecall/protocol';
import { writeDurably } from '../../store/disk/write-file.ts';
import {
  HOST_DAYS,
  type Issued,
  issueCa,
  issueHost,
  issuePacks,
  issueRelay,
  issueServer,
  type RelaySubject,
  SERVER_DAYS,
} from './issue.ts';
import { type KeyPair, loadOrCreateKey, pinOf, readPublicKey } from './key.ts';

const DAY_MS = 86_400_000;

/** Certificate lifetimes, in days. Tests use shorter ones. */
export interface Lifetimes {
  readonly hostDays: number;
  readonly serverDays: number;
}

const LIFETIMES: Lifetimes = { hostDays: HOST_DAYS, serverDays: SERVER_DAYS };
/** The server certificate is renewed when less than this fraction of its lifetime remains (60 of 397 days). */
const RENEW_SERVER_AT = 60 / SERVER_DAYS;

/** TLS private key and certificate, in PEM. */
export interface ServerIdentity {
  readonly key: string;
  readonly certificate: string;
}

/** The controller's own CA, and the only issuer of host certificates and the server certificate. */
export class HostCa {
  readonly #dir: string;
  readonly #ca: KeyPair;
  readonly #server: KeyPair;
  readonly #certificate: X509Certificate;
  readonly #lifetimes: Lifetimes;

  private constructor(dir: string, ca: KeyPair, server: KeyPair, lifetimes: Lifetimes) {
    this.#lifetimes = lifetimes;
    this.#dir = dir;
    this.#ca = ca;
    this.#server = server;
    this.#certificate = new X509Certificate(readFileSync(join(dir, 'ca.crt')));
  }

  /**
   * Opens the CA in a directory, creating it if necessary. Keys are never rotated; only the server certificate is
   * renewed.
   */
  static async open(dir: string, lifetimes = LIFETIMES): Promise<HostCa> {
    mkdirSync(dir, { recursive: true, mode: 0o700 });
    const ca = loadOrCreateKey(join(dir, 'ca.key'));
    const file = join(dir, 'ca.crt');
    if (!existsSync(file)) writeDurably(file, (await issueCa(ca)).pem, 0o644);
    return new HostCa(dir, ca, loadOrCreateKey(join(dir, 'server.key')), lifetimes);
  }

  /** The CA certificate that agents trust, in PEM. */
  get certificate(): string {
    return this.#certificate.toString();
  }

  /** Hash of the server's public key, which the enrollment command pins. It stays the same across renewals. */
  get pin(): string {
    return pinOf(this.#server.publicKey);
  }

  /**
   * Returns the server's key and certificate, reissuing the certificate if it is near expiry or lacks one of `names`.
   * Earlier names are kept because enrolled hosts may still use them.
   */
  async serverIdentity(names: readonly string[]): Promise<ServerIdentity> {
    const file = join(this.#dir, 'server.crt');
    const { serverDays } = this.#lifetimes;
    const before = serverDays * DAY_MS * RENEW_SERVER_AT;
    const current = existsSync(file) ? new X509Certificate(readFileSync(file)) : undefined;
    if (current === undefined || !isUsable(current, names, before)) {
      const all = [...new Set([...names, ...namesIn(current)])].slice(0, MAX_SERVER_NAMES);
      writeDurably(file, (await issueServer(this.#ca, this.#server.publicKey, all, serverDays)).pem, 0o644);
    }
    const key = this.#server.privateKey.export({ type: 'pkcs8', format: 'pem' }).toString();
    return { key, certificate: readFileSync(file, 'utf8') };
  }

  /** Issues a host certificate. Returns undefined if `publicKey` is not a P-256 key in PEM. */
  async issueFor(hostId: HostId, publicKey: string, days = this.#lifetimes.hostDays): Promise<Issued | undefined> {
    const key = readPublicKey(publicKey);
    return key === undefined ? undefined : issueHost(this.#ca, key, hostId, days);
  }

  issueForRelay(relay: RelaySubject, key: KeyObject): Promise<Issued> {
    return issueRelay(this.#ca, key, relay, this.#lifetimes.hostDays);
  }

  /**
   * Signs the list of admitted packs with a dedicated key, and returns the signature with that key's code-signing
   * certificate.
   */
  async signPacks(text: string): Promise<{ readonly signature: string; readonly certificate: string }> {
    const key = loadOrCreateKey(join(this.#dir, 'packs.key'));
    const file = join(this.#dir, 'packs.crt');
    if (
      !existsSync(file) ||
      !isUsable(new X509Certificate(readFileSync(file)), [], DAY_MS * SERVER_DAYS * RENEW_SERVER_AT)
    )
      writeDurably(file, (await issuePacks(this.#ca, key.publicKey)).pem, 0o644);
    const signature = sign('sha256', Buffer.from(text), key.privateKey).toString('base64');
    return { signature, certificate: readFileSync(file, 'utf8') };
  }

  /** Returns whether this CA issued the certificate. */
  made(certificate: X509Certificate): boolean {
    return certificate.checkIssued(this.#certificate) && certificate.verify(this.#ca.publicKey);
  }
}

/** Maximum number of names in the server certificate. The least recently used names are dropped first. */
const MAX_SERVER_NAMES = 100;

/** OpenSSL prints IPv6 addresses in full and in upper case. They are normalized so that they are not listed twice. */
const namesIn = (certificate: X509Certificate | undefined): readonly string[] =>
  [...(certificate?.subjectAltName ?? '').matchAll(/(?:DNS|IP Address):([^,"\s]+)/g)].map(([, name = '']) =>
    isIP(name) === 6 ? new URL(`https://[${name}]`).hostname.slice(1, -1) : name,
  );

function isUsable(certificate: X509Certificate, names: readonly string[], beforeMs: number): boolean {
  if (certificate.validToDate.getTime() - Date.now() < beforeMs) return false;
  return names.every((name) =>
    isIP(name) === 0 ? certificate.checkHost(name) !== undefined : certificate.checkIP(name) !== undefined,
  );
}
