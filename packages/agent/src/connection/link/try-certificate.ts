import { request } from 'node:https';
import { type ControllerAddress, type Identity, requestOptions } from '../client.ts';

/** The controller's verdict on a certificate, or undefined if it couldn't be reached. */
export type CertificateVerdict = 'good' | 'refused' | undefined;

const RESPONSE_TIMEOUT_MS = 30_000;

/**
 * Tests a certificate on a separate connection. Once the controller accepts it, older certificates are no longer valid.
 */
export function tryCertificate(address: ControllerAddress, identity: Identity): Promise<CertificateVerdict> {
  return new Promise((resolve) => {
    const url = new URL('/certificate', address.url);
    const outgoing = request(
      url,
      { ...requestOptions(url, address, identity), timeout: RESPONSE_TIMEOUT_MS },
      (response) => {
        response.resume();
        const status = response.statusCode ?? 0;
        resolve(status === 200 ? 'good' : status === 403 ? 'refused' : undefined);
      },
    );
    outgoing.on('timeout', () => outgoing.destroy(new Error(`timed out after ${RESPONSE_TIMEOUT_MS} ms`)));
    outgoing.on('error', () => resolve(undefined));
    outgoing.end();
  });
}
