import type { KeyObject, X509Certificate } from 'node:crypto';
import { namesIn, normalNames, typeOf, usagesIn } from './inspect.ts';
import type { CertificateParams } from './resource.ts';

/** The functions that agents and the controller need to renew a declared certificate. */
export { dayOf } from './inspect.ts';
export { serverNameOf, type WrongPort, wrongPorts } from './ports.ts';
export { renewalTime } from './renewal-time.ts';
export type { CertificateParams } from './resource.ts';
export { signed, wrongAuthority } from './sign.ts';

const isSame = (a: readonly string[], b: readonly string[]): boolean => a.join() === b.join();

/**
 * Returns true if the certificate matches its declaration, regardless of age. Certificates that someone else installed
 * aren't renewed.
 */
export const isDeclared = (
  { names, usages, keyType, from, authority }: CertificateParams,
  certificate: X509Certificate,
  key: KeyObject,
): boolean =>
  certificate.checkPrivateKey(key) &&
  typeOf(key) === keyType &&
  isSame(namesIn(certificate), normalNames(names)) &&
  isSame(usagesIn(certificate), [...usages].sort()) &&
  certificate.verify(certificate.publicKey) === (from === undefined && authority === undefined);
