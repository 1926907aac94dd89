import { createPublicKey, sign, X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { FromAgentOf, ToAgentOf } from '@rolecall/protocol';
import { renewalText } from '@rolecall/protocol/renewal-text';
import { messageOf } from '../../error.ts';
import type { Log } from '../../log.ts';
import type { settingsFiles } from '../../settings.ts';
import type { ControllerAddress, Identity } from '../client.ts';
import { activateRenewedCertificate, dropRenewed, renewedKey, stageRenewedCertificate } from '../enroll/renewed.ts';
import { tryCertificate } from './try-certificate.ts';

/** Maximum time between checks. Timers can't exceed 24 days, and the clock may be adjusted. */
const CHECK_INTERVAL_MS = 6 * 3_600_000;
/** Retry delay for an unanswered request. */
const RETRY_MS = 600_000;
/** Polling interval while waiting for a good moment to reconnect. */
const IDLE_POLL_MS = 500;

export interface RenewalOptions {
  readonly files: ReturnType<typeof settingsFiles>;
  readonly address: ControllerAddress;
  /** The controller's clock, in epoch milliseconds. */
  readonly now: () => number;
  readonly send: (message: FromAgentOf<'renew'>) => void;
  /** Returns true if reconnecting would not interrupt any pending question. */
  readonly isQuiet: () => boolean;
  /** Reconnects with the current certificate. */
  readonly relink: () => void;
  readonly log: Log;
  readonly random: () => number;
}

/**
 * Renews the host's certificate in the last third of its lifetime, with a locally generated key. The certificate is
 * requested over the main connection and tested on a separate one before it replaces the old one.
 */
export class Renewal {
  readonly #options: RenewalOptions;
  /** This host's random position in the renewal window, so that hosts enrolled together don't renew together. */
  readonly #share: number;
  #timer: NodeJS.Timeout | undefined;
  /** The certificate whose renewal was requested. */
  #renewing: string | undefined;

  constructor(options: RenewalOptions) {
    this.#options = options;
    this.#share = options.random();
  }

  /** Call on connect. The first request is delayed by a random time of up to `spreadMs`. */
  linked(spreadMs: number): void {
    this.#schedule(this.#options.random() * spreadMs);
  }

  /** Call on disconnect. */
  stop(): void {
    clearTimeout(this.#timer);
  }

  /** Handles the controller's response. Never throws: on failure the old certificate stays in use. */
  async take({ certificate }: ToAgentOf<'certificate'>): Promise<void> {
    const { files, address, log } = this.#options;
    try {
      // Ignore a certificate that we never requested, or that predates a re-enrollment.
      if (this.#renewing !== readFileSync(files.certificate, 'utf8')) return;
      stageRenewedCertificate(files, certificate);
      const fresh: Identity = {
        certificateFile: files.renewedCertificate,
        keyFile: files.renewedKey,
        caFile: files.ca,
        proxyFile: files.proxy,
      };
      const result = await tryCertificate(address, fresh);
      if (result === 'refused') {
        dropRenewed(files);
        log('error', 'the controller rejected the certificate it just issued; keeping the old one');
      }
      // The controller may have recorded it as used even without responding, so the next connection uses it.
      if (result === undefined)
        log('warning', 'could not test the new certificate; it will be tested on the next connection');
      if (result !== 'good' || !activateRenewedCertificate(files)) return;
      log('info', 'the certificate was renewed', { until: new X509Certificate(certificate).validTo });
      this.#relinkWhenQuiet();
    } catch (thrown) {
      log('error', `failed to renew the certificate: ${messageOf(thrown)}`);
    }
  }

  #schedule(atLeastMs: number): void {
    clearTimeout(this.#timer);
    const due = Math.max(this.#due() - this.#options.now(), atLeastMs);
    this.#timer = setTimeout(() => this.#check(), Math.min(due, CHECK_INTERVAL_MS));
    this.#timer.unref();
  }

  #check(): void {
    if (this.#due() > this.#options.now()) {
      this.#schedule(0);
      return;
    }
    try {
      this.#request();
    } catch (thrown) {
      this.#options.log('error', `failed to request a new certificate: ${messageOf(thrown)}`);
    }
    this.#schedule(RETRY_MS * (0.5 + this.#options.random()));
  }

  /** Returns the renewal time, which is in the first half of the last third of the certificate's lifetime. */
  #due(): number {
    const { validFromDate, validToDate } = new X509Certificate(readFileSync(this.#options.files.certificate));
    const third = (validToDate.getTime() - validFromDate.getTime()) / 3;
    return validToDate.getTime() - third + (this.#share * third) / 2;
  }

  #request(): void {
    const { files, send } = this.#options;
    const inUse = readFileSync(files.certificate, 'utf8');
    const key = renewedKey(files);
    const publicKey = createPublicKey(key).export({ type: 'spki', format: 'pem' }).toString();
    const text = renewalText(new X509Certificate(inUse).serialNumber.toLowerCase(), publicKey);
    this.#renewing = inUse;
    send({ type: 'renew', publicKey, proof: sign('sha256', Buffer.from(text), key).toString('base64') });
  }

  #relinkWhenQuiet(): void {
    clearTimeout(this.#timer);
    if (this.#options.isQuiet()) {
      this.#options.relink();
      return;
    }
    this.#timer = setTimeout(() => this.#relinkWhenQuiet(), IDLE_POLL_MS);
    this.#timer.unref();
  }
}
