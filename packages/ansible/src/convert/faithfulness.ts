import type { WarningCode } from '@rolecall/protocol/codes/warnings';

/** The effect of a difference on a playbook that runs without a review. Without one, the playbook is refused. */
export type Impact =
  /** It only concerns a site that replaces the playbook, or a host task makes up for it. */
  | 'none'
  /** If it matters, the plan fails. */
  | 'fails the plan'
  /** A warning with this code: no host ends up differently, or the operator can act on it. */
  | WarningCode
  /** It concerns the order among hosts, so it only matters with several. */
  | 'between hosts';

export interface Rated {
  readonly impact?: Impact | undefined;
}

export type Warned<T> = T & { readonly impact: WarningCode };

const isWarning = <T extends Rated>(finding: T): finding is Warned<T> =>
  ![undefined, 'none', 'fails the plan', 'between hosts'].includes(finding.impact);

/** Sorts the findings about a playbook into reasons to refuse it and warnings. */
export function judgeFindings<T extends Rated>(
  { left, differences }: Record<'left' | 'differences', readonly T[]>,
  hasSeveralHosts: boolean,
): { readonly reasons: readonly T[]; readonly warnings: readonly Warned<T>[] } {
  const isReason = ({ impact }: T) => impact === undefined || (impact === 'between hosts' && hasSeveralHosts);
  return {
    reasons: [...left, ...differences.filter(isReason)],
    warnings: differences.filter(isWarning),
  };
}
