import type { SecureContextOptions, Server } from 'node:tls';
import type { HostCa } from '../pki/ca/host-ca.ts';

/** How often to check whether the server certificate needs renewing. */
const CHECK_INTERVAL_MS = 12 * 3_600_000;

/** Returns the server's TLS options: its own certificate, and the CA for client certificates. */
export async function secureContextOf(hostCa: HostCa, names: readonly string[]): Promise<SecureContextOptions> {
  const { key, certificate } = await hostCa.serverIdentity(names);
  return { key, cert: certificate, ca: [hostCa.certificate], minVersion: 'TLSv1.3' };
}

/**
 * Renews the server certificate before it expires, without dropping open connections. Errors go to `failed` and are
 * retried at the next check. Returns a function that stops the checks.
 */
export function keepCertificateFresh(
  server: Pick<Server, 'setSecureContext'>,
  hostCa: HostCa,
  names: readonly string[],
  failed: (error: unknown) => void,
  intervalMs = CHECK_INTERVAL_MS,
): () => void {
  let current: unknown;
  const check = async () => {
    const context = await secureContextOf(hostCa, names);
    if (current !== context.cert) server.setSecureContext(context);
    current = context.cert;
  };
  check().catch(failed);
  const timer = setInterval(() => void check().catch(failed), intervalMs);
  timer.unref();
  return () => clearInterval(timer);
}
