import type { Deadline, RemovalReport } from '@rolecall/protocol';
import { catalogsOn } from './applied.ts';
import { deadlinesOf, declaredCertificates, expectedRestarts, inspectCertificate } from './certificates.ts';
import { notRemoved, type Removal } from './context.ts';
import { replaceCertificate, replacementFor } from './reissue.ts';
import { remainsOn } from './remains.ts';

/** Inspects the host and signs all replacements, so that every refusal comes before the first change. */
async function inspect(removal: Removal, days: number | undefined) {
  const { catalogs, unknown } = await catalogsOn(removal);
  const remains = await remainsOn(removal, catalogs);
  if (days !== undefined && unknown[0] !== undefined)
    throw notRemoved(removal.host, unknown[0], 'without that, some certificates might not be reissued');
  const certificates = [];
  for (const declared of declaredCertificates(catalogs)) {
    const found = await inspectCertificate(removal, declared);
    certificates.push({ found, next: days === undefined ? undefined : await replacementFor(removal, found, days) });
  }
  return { certificates, report: { ...remains, unknown } };
}

/** Unknown times come first, because they may be the earliest. */
const byTime = (deadlines: readonly Deadline[]): Deadline[] => deadlines.toSorted((a, b) => (a.at ?? 0) - (b.at ?? 0));

/**
 * Returns what would happen to a host without its agent, after its certificates were reissued for `days`. Changes nothing.
 * @throws ControllerError `not_removed` if the host cannot be asked, or a certificate cannot be reissued
 */
export async function previewRemoval(removal: Removal, days?: number): Promise<RemovalReport> {
  const { certificates, report } = await inspect(removal, days);
  const deadlines = certificates.flatMap(({ found, next }) => {
    if (next === undefined) return deadlinesOf(removal, found);
    const reissued = { at: next.expiresAt, what: `${found.params.path} expires, once it is reissued` };
    return [reissued, ...expectedRestarts(removal, found)];
  });
  return { ...report, deadlines: byTime(deadlines) };
}

/**
 * Reissues a host's certificates for `days`, and returns the report with the dates that the host now has.
 * @throws ControllerError `not_removed`
 */
export async function extendCertificates(removal: Removal, days: number): Promise<RemovalReport> {
  const { certificates, report } = await inspect(removal, days);
  const deadlines: Deadline[] = [];
  for (const { found, next } of certificates) {
    if (next === undefined) deadlines.push(...deadlinesOf(removal, found));
    else deadlines.push(...deadlinesOf(removal, await replaceCertificate(removal, found, next), found));
  }
  return { ...report, deadlines: byTime(deadlines) };
}
