import { setTimeout as sleep } from 'node:timers/promises';
import type { Fault, HostName, RunEventOf } from '@rolecall/protocol';
import { succeeded } from '@rolecall/protocol/run-result';
import { warned } from '../../plan/notes.ts';
import { cveWarnings } from '../../plan/patch/cve-fix.ts';
import { faultOfShortfalls, remainingExposure, staleLists, unfinishedPackages } from '../../plan/patch/shortfalls.ts';
import { findVulnerabilities } from '../../query/vulnerabilities.ts';
import { patchIn } from '../state/intent.ts';
import type { DriverOptions } from './options.ts';

/** Hosts report their packages shortly after a change. */
const REPORT_WAIT_MS = 30_000;
const POLL_MS = 500;

export interface PatchVerdict {
  readonly fault: Fault | null;
  /** These replace the hosts' earlier outcomes. */
  readonly failures: readonly RunEventOf<'ended'>[];
}

/**
 * Fails the hosts that are not fully patched although their upgrade succeeded. This happens at the end of the run,
 * because such a host is healthy, and must not keep the others from getting their updates.
 */
export async function verifyPatch(options: DriverOptions, abort: AbortSignal): Promise<PatchVerdict> {
  const { log } = options;
  const { database } = options.services;
  const patch = patchIn(log.state);
  if (patch === undefined) return { fault: null, failures: [] };
  const { instances } = log.state;
  const patched = instances.values().filter(({ outcome }) => succeeded(outcome));
  const plans = patched.flatMap(({ planned }) => planned ?? []);
  const changed = patched.flatMap(({ planned, outcome }) => (outcome === 'changed' ? (planned ?? []) : []));
  const deadline = performance.now() + REPORT_WAIT_MS;
  const mayWait = (): boolean => performance.now() < deadline && !abort.aborted && log.state.cancelling === 0;
  while (mayWait() && (await remainingExposure(database, changed, patch.cve)).length > 0) await sleep(POLL_MS);
  if (patch.cve !== undefined) await warnOfNewExposure(options, patched, patch.cve);
  const shortfalls = [
    staleLists(plans, 'apply'),
    unfinishedPackages(plans),
    ...(await remainingExposure(database, plans, patch.cve)),
  ];
  const faults = new Map(
    shortfalls.toReversed().flatMap(({ hosts, faultOn }) => hosts.map((host) => [host, faultOn(host)] as const)),
  );
  const failures = patched.flatMap(({ instance, host }): RunEventOf<'ended'>[] => {
    const fault = faults.get(host);
    return fault === undefined ? [] : [{ event: 'ended', instance, outcome: 'failed', fault }];
  });
  return { fault: faultOfShortfalls(shortfalls), failures };
}

/** The upgrade may have installed a package that has no fix, which the plan could not warn of. */
async function warnOfNewExposure(
  { log, prepared, services }: DriverOptions,
  patched: readonly { readonly host: HostName; readonly use: string }[],
  cve: string,
): Promise<void> {
  const about = patched[0]?.use;
  if (about === undefined) return;
  const hosts = patched.map(({ host }) => host);
  const known = new Set(prepared.notes.map(({ note }) => note));
  const notes = cveWarnings(await findVulnerabilities(services.database, hosts, cve)).map((text) =>
    warned(about, text),
  );
  for (const added of notes.filter(({ note }) => !known.has(note))) await log.append(added);
}
