import { X509Certificate } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { writeDurably } from '../../store/disk/write-file.ts';
import { type Issued, issueCa, issueService, type ServiceSubject } from './issue.ts';
import { hasMatchingKey, type KeyPair, loadOrCreateKey } from './key.ts';

/** One generation of the service CA. Several can coexist during key rotation. */
export interface Generation {
  readonly number: number;
  readonly is: 'next' | 'signing' | 'former';
  /** CA certificate, in PEM. */
  readonly certificate: string;
  /** Expiry time, in milliseconds since the epoch. */
  readonly notAfter: number;
}

const DAY_MS = 86_400_000;

/**
 * The CA for service certificates. It is separate from the host CA, so that a service certificate cannot be used to
 * connect as an agent. Key rotation takes three steps, each followed by an apply: trust the next CA alongside the
 * current one, sign with the next CA, and stop trusting the former CA.
 */
export class ServiceCa {
  readonly #dir: string;

  private constructor(dir: string) {
    this.#dir = dir;
  }

  /** Opens the CA in a directory, creating it if necessary. */
  static async open(dir: string): Promise<ServiceCa> {
    mkdirSync(dir, { recursive: true, mode: 0o700 });
    const authority = new ServiceCa(dir);
    if (!existsSync(authority.#signingFile)) {
      await authority.#create(1);
      authority.#setSigning(1);
    }
    return authority;
  }

  /** All generations, newest first. */
  get generations(): readonly Generation[] {
    const signing = this.#signing;
    return this.#numbers.map((number) => {
      const certificate = readFileSync(this.#file(number, 'crt'), 'utf8');
      const is = number === signing ? 'signing' : number > signing ? 'next' : 'former';
      return { number, is, certificate, notAfter: new X509Certificate(certificate).validToDate.getTime() };
    });
  }

  /** The PEM bundle of trusted CA certificates, starting with the signing CA. */
  get bundle(): string {
    const all = this.generations;
    const order = [...all.filter(({ is }) => is === 'signing'), ...all.filter(({ is }) => is !== 'signing')];
    return order.map(({ certificate }) => `${certificate.trim()}\n`).join('');
  }

  /** Issues a certificate. Its lifetime is capped at the CA's own expiry. */
  async issueFor(subject: ServiceSubject): Promise<Issued> {
    const signing = this.generations.find(({ is }) => is === 'signing');
    const daysLeft = ((signing?.notAfter ?? 0) - Date.now()) / DAY_MS;
    if (signing === undefined || daysLeft <= 0)
      throw new ControllerError('authority_ended', 'the service CA has expired');
    const keyFile = this.#file(signing.number, 'key');
    if (!hasMatchingKey(this.#file(signing.number, 'crt'), keyFile)) {
      throw new ControllerError('missing_key', `${keyFile} is missing or does not match the service CA's certificate`, {
        hint: 'Recover the file from a backup, or start a rotation with: controller authority prepare',
      });
    }
    return issueService(this.#keysOf(signing.number), nameOf(signing.number), {
      ...subject,
      days: Math.min(subject.days, daysLeft),
    });
  }

  /**
   * Creates the next CA. Hosts trust it after the next apply, but it does not sign anything yet.
   * @throws ControllerError if a rotation is already in progress
   */
  async prepare(): Promise<void> {
    const [newest = 0] = this.#numbers;
    if (this.generations.length > 1) throw wrongStep('a rotation is already in progress');
    await this.#create(newest + 1);
  }

  /**
   * Makes the next CA the signing CA.
   * @throws ControllerError if no next CA has been prepared
   */
  switch(): void {
    const next = this.generations.find(({ is }) => is === 'next');
    if (next === undefined) throw wrongStep('no new CA has been prepared');
    this.#setSigning(next.number);
  }

  /**
   * Deletes the former CA.
   * @throws ControllerError if there is no former CA
   */
  retire(): void {
    const former = this.generations.filter(({ is }) => is === 'former');
    if (former.length === 0) throw wrongStep('there is no previous CA to retire');
    for (const { number } of former) {
      for (const extension of ['crt', 'key'] as const) rmSync(this.#file(number, extension), { force: true });
    }
  }

  async #create(number: number): Promise<void> {
    const { pem } = await issueCa(this.#keysOf(number), nameOf(number));
    writeDurably(this.#file(number, 'crt'), pem, 0o644);
  }

  #keysOf(number: number): KeyPair {
    return loadOrCreateKey(this.#file(number, 'key'));
  }

  #setSigning(number: number): void {
    writeDurably(this.#signingFile, `${number}\n`, 0o600);
  }

  get #signing(): number {
    return Number(readFileSync(this.#signingFile, 'utf8'));
  }

  get #numbers(): readonly number[] {
    const names = readdirSync(this.#dir).flatMap((name) => /^(\d+)\.crt$/.exec(name)?.[1] ?? []);
    return names.map(Number).sort((a, b) => b - a);
  }

  get #signingFile(): string {
    return join(this.#dir, 'signing');
  }

  #file(number: number, extension: 'crt' | 'key'): string {
    return join(this.#dir, `${number}.${extension}`);
  }
}

/** Each generation has a distinct name, so that clients can pick the right issuer from the bundle. */
const nameOf = (number: number): string => `CN=Rolecall services authority ${number}`;

const wrongStep = (why: string): ControllerError =>
  new ControllerError('wrong_step', `cannot perform this step of the service CA rotation: ${why}`, {
    hint: 'check its status with: controller authority   (the steps are prepare, apply, switch, apply, retire)',
  });
