import type { PreflightCheck, PreflightFinding } from '@rolecall/protocol';
import { mapInTimeSlices } from '../../time-slicing.ts';
import { checkAddresses } from './addresses.ts';
import { checkApart } from './anti-affinity.ts';
import { checkCertificates } from './certificates.ts';
import { checkClocks } from './clocks.ts';
import { checkCounts } from './counts.ts';
import { checkDisks } from './disks.ts';
import { checkHosts } from './hosts.ts';
import { checkMode } from './mode.ts';
import { checkNames } from './names.ts';
import { checkPorts } from './ports.ts';
import { checkRanges } from './ranges.ts';
import { checkReach } from './reach.ts';
import { checkSecrets } from './secrets.ts';
import { checkServers } from './servers.ts';
import { checkSizes } from './sizes.ts';
import type { Check, Found, Subject } from './subject.ts';
import { checkSystem } from './system.ts';

const checks: { readonly [Name in PreflightCheck]: Check } = {
  mode: checkMode,
  counts: checkCounts,
  apart: checkApart,
  servers: checkServers,
  ranges: checkRanges,
  addresses: checkAddresses,
  hosts: checkHosts,
  system: checkSystem,
  sizes: checkSizes,
  disks: checkDisks,
  clocks: checkClocks,
  ports: checkPorts,
  reach: checkReach,
  names: checkNames,
  certificates: checkCertificates,
  secrets: checkSecrets,
};

/** Runs all checks. Returns errors before warnings, each in the order of the checks. */
export async function preflight(subject: Subject): Promise<readonly PreflightFinding[]> {
  const found = await mapInTimeSlices(Object.entries(checks), ([name, check]) =>
    check(subject).map((result) => finding(name as PreflightCheck, result)),
  );
  return found.flat().toSorted((a, b) => Number(a.severity === 'warning') - Number(b.severity === 'warning'));
}

export const finding = (check: PreflightCheck, found: Found): PreflightFinding => ({
  severity: 'error',
  host: null,
  use: null,
  at: null,
  ...found,
  check,
});
