import type { ApiMethod, Fault, Input, LiveAnswer, Output } from '../index.ts';
import { START_GUARD_REPORTS } from '../start-guard.ts';
import { examineBackups } from './backups.ts';
import { findDataProblems, findStoreDamage } from './data.ts';
import { examineFactGaps } from './facts.ts';
import type { Finding, MinorFinding } from './finding.ts';
import { examine, examineOutlook } from './fleet.ts';
import { examineMachines } from './machines.ts';

/** A client of the controller's API. A refused call rejects with an error that has a `fault`. */
export interface ProblemSource {
  call<V extends ApiMethod>(method: V, input: Input<V>): Promise<Output<V>>;
  askHosts(question: Input<'query.live'>): Promise<readonly LiveAnswer[]>;
}

/** The problems that need an operator. `controller doctor` and the dashboard both show this. */
export interface Problems {
  /** The most urgent first. */
  readonly findings: readonly Finding[];
  /** Problems that do not make `controller doctor` fail. */
  readonly warnings: readonly MinorFinding[];
  /** Sentences about what could not be checked. */
  readonly notes: readonly string[];
}

const GUARD_QUESTION = { where: '*', ask: { ask: 'file', path: START_GUARD_REPORTS }, timeoutMs: 10_000 } as const;

/** The controller is too old for the call, the token lacks permission, or a full disk is reported separately. */
const UNAVAILABLE = ['not_found', 'not_allowed', 'disk_full'];

/**
 * Checks the controller and its hosts.
 * @param backups - With `cached`, the repositories are not read again.
 */
export async function findProblems(api: ProblemSource, backups: Input<'backups.list'> = {}): Promise<Problems> {
  const notes: string[] = [];
  const ifAvailable = <T>(subject: string, call: Promise<T>): Promise<T | undefined> =>
    call.catch((error: { readonly fault?: Fault }) => {
      if (error.fault === undefined || !UNAVAILABLE.includes(error.fault.code)) throw error;
      notes.push(`${subject} not checked: ${error.fault.message}`);
      return undefined;
    });
  const data = await ifAvailable("The controller's store and its backups were", api.call('data.status', {}));
  // The other checks read the store, so they would fail or mislead.
  if (data?.check?.damage != null) return { findings: findStoreDamage(data), warnings: [], notes };
  const backedUp = data?.store?.backedUp;
  if (data !== undefined && backedUp === undefined) notes.push("The controller's backups were not checked.");
  const [status, overview, held = [], locks, drift, guards = [], stopped = [], gaps = [], backupList] =
    await Promise.all([
      ifAvailable("The controller's disk was", api.call('status', {})),
      ifAvailable('Failed runs were', api.call('overview', {})),
      ifAvailable('Unattended work was', api.call('sites.held', {})),
      api.call('locks.list', {}),
      api.call('drift.list', {}),
      ifAvailable('Start guards were', api.askHosts({ ...GUARD_QUESTION, select: [] })),
      ifAvailable('Stopped services were', api.call('hosts.stopped', {})),
      ifAvailable('Facts were', api.call('query', { where: 'gaps exists', select: ['gaps'] })),
      ifAvailable('Backups were', api.call('backups.list', backups)),
    ]);
  // Must follow the start guard query, which makes each agent report the state of its disk.
  const hosts = await api.call('hosts.list', {});
  const now = Date.now();
  const ofBackups = examineBackups(backupList ?? { backups: [], uses: [] });
  const ofFacts = examineFactGaps(gaps);
  return {
    findings: [
      ...examineMachines(status, hosts),
      ...examine({ now, hosts, failed: overview?.failed, held, locks, drift, backedUp, guards, stopped }),
      ...ofBackups.findings,
      ...ofFacts.findings,
      ...findDataProblems(data),
    ],
    warnings: [...ofBackups.warnings, ...examineOutlook(hosts, overview?.ending.first ?? [], now)],
    notes: [...notes.sort(), ...ofFacts.notes],
  };
}
