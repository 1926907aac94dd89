import type { KeyObject, X509Certificate } from 'node:crypto';
import { authorityOf, dayOf, normalNames, type PemPair } from './inspect.ts';
import { issue } from './issue.ts';

export const DAY_MS = 86_400_000;
/** Allows for peers whose clocks are slightly behind. */
const BACKDATE_MS = 300_000;

/** The declared properties of a generated certificate. */
export interface Wanted {
  readonly names: readonly string[];
  readonly usages: readonly ('server' | 'client')[];
  readonly days: number;
}

/**
 * Issues a certificate as PEM, followed by the CA's certificate. Without a CA it is self-signed. It never outlives its
 * CA.
 */
export function signed({ names, usages, days }: Wanted, key: KeyObject, ca: PemPair | undefined): string {
  const authority = ca === undefined ? undefined : authorityOf(ca);
  const now = Date.now();
  const end = Math.min(now + days * DAY_MS, authority?.certificate.validToDate.getTime() ?? Number.POSITIVE_INFINITY);
  const dates = { notBefore: new Date(now - BACKDATE_MS), notAfter: new Date(end) };
  const text = issue({ names: normalNames(names), usages, key, ...dates }, authority);
  return ca === undefined ? text : `${text.trim()}\n${ca.certificate.trim()}`;
}

/**
 * Returns the `days` that `signed` issued a certificate for. Returns undefined if another tool issued it, or if its CA's
 * expiry shortened it, because neither is a reason to replace it.
 */
export function daysSignedFor(
  dates: Pick<X509Certificate, 'validFromDate' | 'validToDate'>,
  ca: Pick<X509Certificate, 'validToDate'> | undefined,
): number | undefined {
  if (dates.validToDate.getTime() === ca?.validToDate.getTime()) return undefined;
  const days = (dates.validToDate.getTime() - dates.validFromDate.getTime() - BACKDATE_MS) / DAY_MS;
  return Number.isInteger(days) ? days : undefined;
}

/** Returns the reason why the CA can't sign the certificate at `path`, or undefined if it can. */
export function wrongAuthority(path: string, authority: PemPair): string | undefined {
  const { certificate, key } = authorityOf(authority);
  if (!certificate.checkPrivateKey(key)) return `the CA key for ${path} does not match the CA certificate.`;
  if (!certificate.ca) return `the CA certificate for ${path} is not allowed to sign certificates.`;
  const isExpired = certificate.validToDate.getTime() < Date.now();
  return isExpired ? `the CA certificate for ${path} expired on ${dayOf(certificate.validToDate)}.` : undefined;
}
