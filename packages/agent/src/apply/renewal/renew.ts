import { createPrivateKey, type KeyObject, X509Certificate } from 'node:crypto';
import { setTimeout as pause } from 'node:timers/promises';
import type { JsonObject } from '@rolecall/protocol';
import { resourceId } from '@rolecall/protocol/id-parts';
import type { AnyProvider, Host } from '@rolecall/resources';
import {
  type CertificateParams,
  isDeclared,
  renewalTime,
  type WrongPort,
  wrongPorts,
} from '@rolecall/resources/certificate';
import { pendingRestarts } from '@rolecall/resources/pending-restarts';
import type { PendingRestartLedger } from '../../host/contract.ts';
import { blankedParams } from '../leftovers/bind-without-secrets.ts';
import type { DeclaredCertificate } from './declared.ts';

const POLL_MS = 500;

/** The dependencies of a renewal. */
export interface RenewalContext {
  readonly host: Host;
  /** Returns the same host with a different `certify` function. */
  readonly certifiedBy: (certify: NonNullable<Host['certify']>) => Host;
  readonly providers: Readonly<Record<string, AnyProvider>>;
  readonly restartLedger: PendingRestartLedger;
  /** Requests a certificate for a key. Returns undefined if the certificate is self-signed. */
  readonly ask: (
    of: { readonly instance: string; readonly path: string },
    key: KeyObject,
  ) => Promise<string | undefined>;
}

interface Pair {
  readonly certificate: X509Certificate;
  readonly key: KeyObject;
}

export const paramsOf = ({ resource }: DeclaredCertificate): CertificateParams =>
  blankedParams(resource) as unknown as CertificateParams;

/**
 * Reads the certificate and key if they match the declaration, regardless of age. Anything else is left for the next
 * plan.
 */
export async function ownPair(host: Host, params: CertificateParams): Promise<Pair | undefined> {
  try {
    const [certificate, key] = await Promise.all([params.path, params.keyPath].map((path) => host.readFile(path)));
    const pair = { certificate: new X509Certificate(certificate ?? ''), key: createPrivateKey(Buffer.from(key ?? [])) };
    return isDeclared(params, pair.certificate, pair.key) ? pair : undefined;
  } catch {
    return undefined; // Missing or unreadable. A plan reports that, and an apply fixes it.
  }
}

export const isDue = (params: CertificateParams, { certificate }: Pair, share: number, now: number): boolean =>
  renewalTime(params, certificate, share) <= now;

/** Renews a certificate, reloads the services that support it, and leaves a restart pending for the others. */
export async function renew(declared: DeclaredCertificate, pair: Pair, context: RenewalContext): Promise<void> {
  const { restartLedger, providers, ask } = context;
  const params = paramsOf(declared);
  const because = resourceId(declared.resource.kind, declared.resource.key);
  const signed = await ask({ instance: declared.instance, path: params.path }, pair.key);
  for (const { service, action } of declared.listeners) await restartLedger.expect(service.key, action, because);
  // The signer is already decided: write either the certificate we received or a self-signed one.
  const host = context.certifiedBy(async () => signed ?? '');
  const { authority: _, ...rest } = params;
  const desired = signed === undefined ? rest : { ...rest, from: 'controller' };
  await providers.certificate?.write(host, [{ params: desired, found: { is: 'absent' } }]);
  for (const { service } of declared.listeners) await restartLedger.confirm(service.key, because);
  await reload(declared, context);
}

/** Reloads the running services that have no restart pending. */
async function reload({ listeners }: DeclaredCertificate, { host, providers }: RenewalContext): Promise<void> {
  const provider = providers.service;
  for (const { action, service } of listeners) {
    const restarts = await pendingRestarts(host, service.key);
    if (provider === undefined || action !== 'reload' || restarts.some((pending) => pending.action === 'restart'))
      continue;
    const { enabled: _, running: __, ...params } = blankedParams(service) as JsonObject;
    const [found] = await provider.read(host, [params]);
    if (found?.is === 'present' && found.state.running === true) await provider.write(host, [{ params, found }]);
  }
}

/**
 * Returns the ports that present a different certificate than the file, after giving services up to `timeoutMs` to pick
 * it up.
 */
export async function stalePorts(
  host: Host,
  params: CertificateParams,
  { certificate }: Pair,
  timeoutMs: number,
): Promise<readonly WrongPort[]> {
  const deadline = performance.now() + timeoutMs;
  for (;;) {
    const wrong = await wrongPorts(host, params.ports ?? [], certificate);
    if (!wrong.some(({ isFormer }) => isFormer) || performance.now() > deadline) return wrong;
    await pause(POLL_MS);
  }
}
