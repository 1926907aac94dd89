/** The effect of a difference on a playbook that runs without a review. Without one, the playbook is refused. */
export type Impact =
  /** It only concerns a site that replaces the playbook, or a host task makes up for it. */
  | 'none'
  /** If it matters, the plan fails. */
  | 'fails the plan'
  /** No host ends up differently, or the operator can act on it. */
  | 'warning'
  /** It concerns the order among hosts, so it only matters with several. */
  | 'between hosts';

export interface Rated {
  readonly impact?: Impact | undefined;
}

/** Sorts the findings about a playbook into reasons to refuse it and warnings. */
export function judgeFindings<T extends Rated>(
  { left, differences }: Record<'left' | 'differences', readonly T[]>,
  hasSeveralHosts: boolean,
): Record<'reasons' | 'warnings', readonly T[]> {
  const isReason = ({ impact }: T) => impact === undefined || (impact === 'between hosts' && hasSeveralHosts);
  return {
    reasons: [...left, ...differences.filter(isReason)],
    warnings: differences.filter(({ impact }) => impact === 'warning'),
  };
}
