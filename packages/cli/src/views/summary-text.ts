import { foldNames } from '@rolecall/protocol/fold-names';
import { HARMLESS, type PlanSummary, RISK_LABELS } from '@rolecall/protocol/plan-summary';
import { printable } from './printable.ts';
import type { Style } from './style.ts';

/** `redis: new cluster of 3; db-1 is the primary`. The parts of a playbook's play share a line if their text is the same. */
export function serviceLines({ services }: PlanSummary, style: Style): readonly string[] {
  const groups = Map.groupBy(services, ({ use, text }) => `${use.replace(/(?<=-part-)\d+$/, '')} ${text}`);
  return [...groups.values()].map((group) => {
    const uses = foldNames(group.map(({ use }) => use));
    return `${style.bold(uses)}: ${printable(group[0]?.text ?? '')}`;
  });
}

/** `Downtime: nginx on web-1, until it is back (web)` */
export function riskLines({ risks, isHarmless }: PlanSummary, style: Style): readonly string[] {
  if (isHarmless) return [HARMLESS];
  return risks.map(({ kind, use, text }) => {
    const paint = kind === 'removal' || kind === 'downtime' ? style.red : style.yellow;
    return `${paint(RISK_LABELS[kind])}: ${printable(text)} ${style.dim(`(${use})`)}`;
  });
}
