import { dayOf } from '@rolecall/resources/certificate';
import { postJson } from '../../connection/client.ts';
import { codeOf, messageOf } from '../../error.ts';
import type { HostFor } from '../../host/contract.ts';
import type { Log } from '../../log.ts';
import type { WorkDeps } from '../work/deps.ts';
import { type DeclaredCertificate, DeclaredCertificates } from './declared.ts';
import { isDue, ownPair, paramsOf, type RenewalContext, renew, stalePorts } from './renew.ts';
import { type ControllerEndpoint, requestCertificateRenewal } from './request-renewal.ts';

/** Check soon after startup and then hourly, which is often enough for certificates that last a day. */
const FIRST_CHECK_MS = 20_000;
const CHECK_INTERVAL_MS = 3_600_000;
/** Retry delay for a due certificate that couldn't be renewed. */
const RETRY_MS = 600_000;
/** How long a service gets to pick up new files before its port is reported as stale. */
const PICKUP_TIMEOUT_MS = 10_000;

interface Note {
  readonly path: string;
  readonly sentence: string;
}

export interface RenewalsOptions {
  readonly parts: Pick<WorkDeps, 'journal' | 'catalogs' | 'commands' | 'restartLedger' | 'log'>;
  readonly providers: RenewalContext['providers'];
  readonly hostFor: HostFor;
  readonly asking: ControllerEndpoint;
  /** Runs a task while the host has no other work. Returns false if it is busy. */
  readonly whileIdle: (task: () => Promise<void>) => Promise<boolean>;
  /** The controller's clock, in epoch milliseconds. */
  readonly now: () => number;
  readonly random: () => number;
}

/** Renews service certificates between applies, and reports problems with them to the controller. */
export class Renewals {
  readonly #options: RenewalsOptions;
  readonly #declared: DeclaredCertificates;
  /** This host's random position in the renewal window, so that hosts applied together don't renew together. */
  readonly #share: number;
  readonly #log: Log;
  #timer: NodeJS.Timeout | undefined;
  #hasReported = false;
  /** True if a due certificate couldn't be renewed. */
  #isBehind = false;

  constructor(options: RenewalsOptions) {
    this.#options = options;
    this.#declared = new DeclaredCertificates(options.parts.catalogs);
    this.#share = options.random();
    this.#log = options.parts.log;
  }

  start(): void {
    this.#schedule(FIRST_CHECK_MS);
  }

  /** Call on reconnect, to retry failed renewals soon. */
  linked(): void {
    if (this.#isBehind) this.#schedule(FIRST_CHECK_MS);
  }

  stop(): void {
    clearTimeout(this.#timer);
  }

  /** Returns the paths of all certificates declared for this host. */
  async files(): Promise<readonly string[]> {
    return (await this.#all()).map(({ resource }) => String(resource.params.path));
  }

  #all(): Promise<readonly DeclaredCertificate[]> {
    return this.#declared.of(this.#options.parts.journal.state.ledger);
  }

  #schedule(ms: number): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#check(), ms * (0.5 + this.#options.random()));
    this.#timer.unref();
  }

  async #check(): Promise<void> {
    this.#isBehind = false;
    let wasIdle = false;
    try {
      // Certificates supplied by the site are not ours to renew.
      const declared = (await this.#all()).filter(({ resource }) => resource.params.pair === undefined);
      const notes: Note[] = [];
      wasIdle =
        declared.length === 0 ||
        (await this.#options.whileIdle(async () => void notes.push(...(await this.#checkAll(declared)))));
      if (wasIdle) await this.#report(notes);
    } catch (thrown) {
      this.#log('warning', `failed to check certificates: ${messageOf(thrown)}`);
    }
    this.#schedule(wasIdle && !this.#isBehind ? CHECK_INTERVAL_MS : RETRY_MS);
  }

  async #checkAll(declared: readonly DeclaredCertificate[]): Promise<readonly Note[]> {
    const { parts, hostFor } = this.#options;
    const host = hostFor({ id: WORK, hide: [], onOutput: () => {} });
    // A previous agent may have been stopped mid-renewal.
    await parts.commands.forget(WORK);
    try {
      const notes: Note[] = [];
      for (const certificate of declared) notes.push(...(await this.#checkOne(certificate, host)));
      return notes;
    } finally {
      await parts.commands.forget(WORK);
    }
  }

  async #checkOne(declared: DeclaredCertificate, host: RenewalContext['host']): Promise<readonly Note[]> {
    const { parts, providers, asking, now } = this.#options;
    const params = paramsOf(declared);
    const { path } = params;
    let pair = await ownPair(host, params);
    if (pair === undefined) return [];
    const due = isDue(params, pair, this.#share, now());
    if (due) {
      const end = dayOf(pair.certificate.validToDate);
      try {
        await renew(declared, pair, {
          host,
          certifiedBy: (certify) => ({ ...host, certify }),
          providers,
          restartLedger: parts.restartLedger,
          ask: (of, key) => requestCertificateRenewal(asking, of, key),
        });
        this.#log('info', 'renewed a certificate', { path });
      } catch (thrown) {
        this.#isBehind = true;
        this.#log('warning', `failed to renew a certificate: ${messageOf(thrown)}`, { path });
        // A brief outage isn't worth reporting while the certificate is still valid.
        const shouldReport = codeOf(thrown) !== 'unreachable' || pair.certificate.validToDate.getTime() < now();
        return shouldReport
          ? [{ path, sentence: truncate(`renewal failed (expiry date: ${end}): ${messageOf(thrown)}`) }]
          : [];
      }
      pair = (await ownPair(host, params)) ?? pair;
    }
    return (await stalePorts(host, params, pair, due ? PICKUP_TIMEOUT_MS : 0)).map(({ sentence }) => ({
      path,
      sentence: truncate(sentence),
    }));
  }

  /** Reports the current problems on every check, and an all-clear only once. */
  async #report(notes: readonly Note[]): Promise<void> {
    if (notes.length === 0 && !this.#hasReported) return;
    const { address, identity } = this.#options.asking;
    await postJson(address, identity, '/certificate-notes', { notes: notes.slice(0, MAX_NOTES) });
    this.#hasReported = notes.length > 0;
  }
}

/** The work id that renewal commands are named after. */
const WORK = 'renewal';
const MAX_NOTES = 50;
const truncate = (text: string): string => text.slice(0, 500);
