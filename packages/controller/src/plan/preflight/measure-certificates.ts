import { X509Certificate } from 'node:crypto';
import { rootCertificates } from 'node:tls';
import type { Measured, MeasuredCertificate, SiteRequirements } from '@rolecall/protocol';
import type { SecretSealer } from '../../contract/hub.ts';
import { matchesKey } from '../../pki/ca/key.ts';

const PEM = /-----BEGIN CERTIFICATE-----[\s\S]+?-----END CERTIFICATE-----/g;

/** Parses the certificates that a site supplies, skipping those whose secrets are not set. */
export function measureCertificates(
  secrets: Pick<SecretSealer, 'look'>,
  certificates: SiteRequirements['certificates'],
): Measured['certificates'] {
  return Object.fromEntries(
    Object.entries(certificates).flatMap(([name, { chain, key }]) => {
      const measured = secrets.look(chain, (pem) => secrets.look(key, (keyPem) => readCertificate(pem, keyPem)));
      return measured === undefined ? [] : [[name, measured]];
    }),
  );
}

/** Parses a certificate chain and its private key, both in PEM format. */
export function readCertificate(chain: string, key: string): MeasuredCertificate {
  const blocks = chain.match(PEM) ?? [];
  try {
    const certificates = blocks.map((block) => new X509Certificate(block));
    const [first] = certificates;
    if (first === undefined) return { unknown: 'no PEM certificate found' };
    return {
      names: namesOf(first),
      end: first.validToDate.getTime(),
      keyFits: matchesKey(first, key),
      chained: isCompleteChain(certificates),
    };
  } catch (error) {
    return { unknown: `not a certificate: ${error instanceof Error ? error.message : String(error)}` };
  }
}

const namesOf = ({ subjectAltName = '' }: X509Certificate): string[] =>
  [...subjectAltName.matchAll(/DNS:([^,\s"]+)/g)].map(([, name = '']) => name);

/** Whether each certificate is signed by the next, and the last is self-signed or signed by a trusted root. */
function isCompleteChain(certificates: readonly X509Certificate[]): boolean {
  const signedBy = (certificate: X509Certificate, issuer: X509Certificate) =>
    certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey);
  const steps = certificates.slice(1).every((next, i) => signedBy(certificates[i] as X509Certificate, next));
  const last = certificates.at(-1);
  if (!steps || last === undefined) return false;
  return signedBy(last, last) || rootCertificates.some((root) => signedBy(last, new X509Certificate(root)));
}
