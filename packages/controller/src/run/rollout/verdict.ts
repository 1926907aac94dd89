import type { Fault, HostName } from '@rolecall/protocol';
import type { Evidence } from './judge.ts';

/** The result of checking a soaking host once. */
export interface Sample {
  readonly evidence: readonly Evidence[];
  /** The reason that a check could not run. */
  readonly unknown: readonly string[];
  /** The whole soak had passed when the sample began. */
  readonly isFinal: boolean;
}

/** How many samples in a row must show a bad state, or fail to show any, before that decides. */
export const CONFIRMATIONS = 3;
/** The pause between those samples. */
export const CONFIRM_MS = 2_000;

export type Decision =
  | { readonly verdict: 'healthy' | 'unhealthy' | 'unknown' }
  /** Sample again. `doubts` is the number of doubtful samples in a row, including this one. */
  | { readonly verdict: undefined; readonly doubts: number };

/** Decides what a sample means, after `doubts` doubtful ones. A host is healthy only if its final sample is complete. */
export function decide({ evidence, unknown, isFinal }: Sample, doubts: number): Decision {
  if (evidence.some(({ counts }) => counts === 'at once')) return { verdict: 'unhealthy' };
  const isBad = evidence.some(({ counts }) => counts === 'if repeated' || isFinal);
  if (!isBad && !isFinal) return { verdict: undefined, doubts: 0 };
  if (!isBad && unknown.length === 0) return { verdict: 'healthy' };
  if (doubts + 1 < CONFIRMATIONS) return { verdict: undefined, doubts: doubts + 1 };
  return { verdict: isBad ? 'unhealthy' : 'unknown' };
}

const MAX_MESSAGE = 4_000;

export function unhealthyFault(host: HostName, evidence: readonly Evidence[]): Fault {
  const checks = [...new Set(evidence.map(({ check }) => check))].join(',');
  return {
    code: 'unhealthy',
    message: `${host}: ${evidence.map(({ text }) => text).join('; ')}`.slice(0, MAX_MESSAGE),
    hint: `if this is intended, use --skip-checks ${checks}`,
  };
}

export const unknownFault = (host: HostName, reasons: readonly string[], changed: boolean): Fault => ({
  code: 'health_unknown',
  message: `the health of ${host} is unknown${changed ? '' : ', so it was not changed'}: ${reasons.join('; ')}`.slice(
    0,
    MAX_MESSAGE,
  ),
  hint: 'fix the cause (an old agent needs `controller hosts upgrade`), or use --soak 0 to go without the checks',
});
