import { createHash, X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { isIP } from 'node:net';
import { connect } from 'node:tls';
import { ControllerError } from '@rolecall/protocol/controller-error';

const TIMEOUT_MS = 30_000;

export interface ServerIdentity {
  /** The hash of the server's public key, in the format of curl's `--pinnedpubkey`. */
  readonly fingerprint: string;
  /** The CA that the server presented. Undefined if its certificate is publicly trusted. */
  readonly ca: string | undefined;
}

/**
 * Reads a server's certificates, and sends it nothing. The handshake is signed with the server's key, so a trusted
 * fingerprint also authenticates the CA.
 */
export async function serverIdentity(url: URL): Promise<ServerIdentity> {
  const host = url.hostname.replace(/^\[(.*)\]$/, '$1');
  const servername = isIP(host) === 0 ? host : '';
  const socket = connect({ host, port: Number(url.port || 443), servername, rejectUnauthorized: false });
  try {
    await once(socket, 'secureConnect', { signal: AbortSignal.timeout(TIMEOUT_MS) });
    const { raw, issuerCertificate } = socket.getPeerCertificate(true);
    const key = new X509Certificate(raw).publicKey.export({ type: 'spki', format: 'der' });
    const fingerprint = `sha256//${createHash('sha256').update(key).digest('base64')}`;
    if (socket.authorized) return { fingerprint, ca: undefined };
    if (issuerCertificate === undefined) throw new Error('its certificate is not trusted, and it presented no CA');
    return { fingerprint, ca: new X509Certificate(issuerCertificate.raw).toString() };
  } catch (cause) {
    throw new ControllerError('no_controller', `cannot connect to ${url.origin}: ${(cause as Error).message}`, {
      cause,
    });
  } finally {
    socket.destroy();
  }
}
