import { X509Certificate } from 'node:crypto';
import { isIP } from 'node:net';
import type { Host, Presented } from '../contract/host.ts';
import { dayOf, fingerprintOf, namesIn } from './inspect.ts';

/** A port that serves a different certificate from the one in the file. */
export interface WrongPort {
  readonly port: number;
  /** A description that stays the same between plans. */
  readonly sentence: string;
  /** True if it is an earlier certificate for the same key, meaning that the service hasn't reloaded the file. */
  readonly isFormer: boolean;
}

/** Returns the SNI name to request. A wildcard is replaced with a name that it matches. */
export const serverNameOf = (certificate: X509Certificate): string | undefined =>
  namesIn(certificate)
    .find((name) => isIP(name) === 0)
    ?.replace(/^\*\./, 'www.');

/** Checks the certificate that a port serves. Returns undefined if it is correct or can't be determined. */
function checkPort(port: number, presented: Presented, expected: X509Certificate): WrongPort | undefined {
  if (presented.is === 'unknown') return undefined;
  if (presented.is === 'no TLS') {
    return { port, sentence: `port ${port} presents no certificate: it does not speak TLS`, isFormer: false };
  }
  const found = new X509Certificate(presented.der);
  if (found.fingerprint256 === expected.fingerprint256) return undefined;
  const isFormer = fingerprintOf(found.publicKey) === fingerprintOf(expected.publicKey);
  const isExpired = found.validToDate.getTime() < Date.now();
  const end = `which ${isExpired ? 'expired' : 'expires'} on ${dayOf(found.validToDate)}`;
  const what = isFormer ? 'still presents the previous certificate' : 'presents a different certificate';
  return { port, sentence: `port ${port} ${what}, ${end}`, isFormer };
}

/** Returns the ports that don't serve the expected certificate. */
export async function wrongPorts(
  host: Pick<Host, 'presented'>,
  ports: readonly number[],
  expected: X509Certificate,
): Promise<readonly WrongPort[]> {
  const serverName = serverNameOf(expected);
  const wrong = await Promise.all(
    ports.map(async (port) => {
      const presented = await host.presented?.({ port, serverName });
      return presented === undefined ? undefined : checkPort(port, presented, expected);
    }),
  );
  return wrong.filter((mismatch) => mismatch !== undefined);
}
