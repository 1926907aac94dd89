import { HARMLESS, type PlanSummary, RISK_LABELS } from '@rolecall/protocol/plan-summary';
import { printable } from './printable.ts';
import type { Style } from './style.ts';

/** `redis: new cluster of 3; db-1 is the primary` */
export const serviceLines = ({ services }: PlanSummary, style: Style): readonly string[] =>
  services.map(({ use, text }) => `${style.bold(use)}: ${printable(text)}`);

/** `Downtime: nginx on web-1, until it is back (web)` */
export function riskLines({ risks, isHarmless }: PlanSummary, style: Style): readonly string[] {
  if (isHarmless) return [HARMLESS];
  return risks.map(({ kind, use, text }) => {
    const paint = kind === 'removal' || kind === 'downtime' ? style.red : style.yellow;
    return `${paint(RISK_LABELS[kind])}: ${printable(text)} ${style.dim(`(${use})`)}`;
  });
}
