import { setTimeout as pauseFor } from 'node:timers/promises';
import type { EvaluatorAnswer, InstanceId, RunEventOf } from '@rolecall/protocol';
import { type DiagnosticText, joinDiagnostics, withDefaultCode } from '@rolecall/protocol/diagnostic';
import { probePause } from './probe-pace.ts';

export type ProbeName = 'probe' | 'clusterProbe' | 'sideEffects';

export interface ProbeAnswer extends Readonly<EvaluatorAnswer<'judge'>> {
  /** The HTTP status of a failure that waiting is unlikely to cure. */
  readonly lastingStatus?: number | undefined;
}

/** Runs a probe once. */
export type Probe = (instance: InstanceId, probe: ProbeName) => Promise<ProbeAnswer>;

export interface Proof {
  readonly instance: InstanceId;
  readonly own: boolean;
  readonly clusterOf: readonly InstanceId[];
  /** Only checks what the instance has stopped. */
  readonly sideEffects?: true;
  /** Overrides the default timeout, in milliseconds. Progress resets it. */
  readonly limitMs?: number;
}

/** Options for `waitUntilHealthy`. */
export interface Proving {
  tell(event: RunEventOf<'probed'>): Promise<void>;
  /**
   * Whether the instance's host is offline. That time does not count: the run has its own timeout for offline hosts.
   */
  isAway(): boolean;
  readonly abort: AbortSignal;
  readonly limitMs?: number;
  /** How long the same `lastingStatus` is retried, in milliseconds. */
  readonly rejectionMs?: number | undefined;
}

/** How long a cluster may take to converge after a member restarts. Cassandra's ring delay alone is 30 s. */
export const PROOF_MS = 120_000;
/** Long enough for a server to notice a changed file, or for a short cache to expire. */
const REJECTION_MS = 15_000;
/** A probe that is making progress changes its reason every time, so it is reported at this interval. */
const PROGRESS_REPORT_MS = 15_000;

/** How many members this controller is probing, across all runs. */
let fleetProbes = 0;

function countProbes(count: number): Disposable {
  fleetProbes += count;
  return {
    [Symbol.dispose]() {
      fleetProbes -= count;
    },
  };
}

interface FailingMember {
  readonly member: InstanceId;
  readonly why: string;
  readonly done?: number | undefined;
  readonly lastingStatus?: number | undefined;
}

/**
 * Polls the probes with jittered backoff until they all pass, reporting each new reason once. Returns the last failure
 * on timeout, or undefined on success.
 */
export async function waitUntilHealthy(
  proof: Proof,
  probe: Probe,
  { tell, isAway, abort, limitMs: defaultLimitMs = PROOF_MS, rejectionMs = REJECTION_MS }: Proving,
): Promise<string | undefined> {
  const limitMs = proof.limitMs ?? defaultLimitMs;
  let spent = 0;
  let counted = performance.now();
  /** Each member's best progress so far. Only a new maximum counts, so a member that keeps restarting times out. */
  const reached = new Map<InstanceId, number>();
  /** The status that the last attempts all returned, and the value of `spent` at the first of them. */
  let rejection: { readonly status: number; readonly since: number } | undefined;
  const { instance } = proof;
  if (proof.sideEffects) return poll([instance], 'sideEffects');
  if (proof.own) {
    const why = await poll([instance], 'probe');
    if (why !== undefined || abort.aborted) return why;
  }
  return proof.clusterOf.length === 0 ? undefined : poll(proof.clusterOf, 'clusterProbe');

  async function poll(members: readonly InstanceId[], which: ProbeName): Promise<string | undefined> {
    using _ = countProbes(members.length);
    const began = performance.now();
    let reported = '';
    let reportedAt = Number.NEGATIVE_INFINITY;
    for (let failures = 1; !abort.aborted; failures++) {
      const probedAt = performance.now();
      const notes = new Map<string, DiagnosticText>();
      const failing = await firstThatFails(members, which, notes);
      updateElapsed();
      if (abort.aborted) return undefined;
      if (failing === undefined) {
        await tell({ event: 'probed', instance, probe: which, holds: true, why: joinDiagnostics([...notes.values()]) });
        return undefined;
      }
      const { why } = failing;
      const progressed = hasProgressed(failing);
      if (why !== reported && (!progressed || counted - reportedAt > PROGRESS_REPORT_MS)) {
        await tell({ event: 'probed', instance, probe: which, holds: false, why });
        reported = why;
        reportedAt = counted;
      }
      if (spent > limitMs) return why;
      if (isRejected(failing)) return `${why}; nothing was restarted, so waiting longer would not help`;
      const pause = probePause({ failures, elapsedMs: counted - began, probeMs: counted - probedAt, fleetProbes });
      await pauseFor(pause * (0.75 + Math.random() / 2), undefined, { signal: abort }).catch(() => undefined);
      updateElapsed();
    }
    return undefined;
  }

  function updateElapsed(): void {
    const now = performance.now();
    if (!isAway()) spent += now - counted;
    counted = now;
  }

  /** Whether a member has made new progress. If so, the timeout is reset. */
  function hasProgressed({ member, done }: FailingMember): boolean {
    if (done === undefined || done <= (reached.get(member) ?? Number.NEGATIVE_INFINITY)) return false;
    reached.set(member, done);
    spent = 0;
    return true;
  }

  /** Whether the same status has lasted too long. A role that sets a timeout or reports progress gets all of its time. */
  function isRejected({ lastingStatus: status, done }: FailingMember): boolean {
    if (status === undefined || done !== undefined || proof.limitMs !== undefined) rejection = undefined;
    else if (rejection?.status !== status) rejection = { status, since: spent };
    return rejection !== undefined && spent - rejection.since > rejectionMs;
  }

  async function firstThatFails(
    members: readonly InstanceId[],
    which: ProbeName,
    notes: Map<string, DiagnosticText>,
  ): Promise<FailingMember | undefined> {
    for (const member of members) {
      const { holds, why, done, lastingStatus } = await probe(member, which);
      const message = member === instance ? why : `${member}: ${why}`;
      if (!holds) return { member, why: message, done, lastingStatus };
      // Report identical warnings from several members only once.
      if (why !== '' && !notes.has(why)) notes.set(why, withDefaultCode('role_warning', message));
    }
    return undefined;
  }
}
