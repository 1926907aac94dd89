import { HARMLESS, type PlanSummary, RISK_LABELS } from '@rolecall/protocol/plan-summary';
import { printable } from '@rolecall/protocol/printable';

/** Lists what happens to each service. */
export function Services({ services }: Pick<PlanSummary, 'services'>) {
  if (services.length === 0) return null;
  return (
    <ul class="summary-lines" aria-label="Services">
      {services.map(({ use, text }) => (
        <li key={use}>
          <b>{use}</b>: {printable(text)}
        </li>
      ))}
    </ul>
  );
}

/** Lists what is risky about a plan, or says that nothing is. */
export function Risks({ risks, isHarmless }: Pick<PlanSummary, 'risks' | 'isHarmless'>) {
  if (risks.length === 0) return isHarmless ? <p class="quiet">{HARMLESS}</p> : null;
  return (
    <ul class="summary-lines risks" aria-label="Risks">
      {risks.map(({ kind, use, text }, i) => (
        <li key={i}>
          <b class={kind === 'removal' || kind === 'downtime' ? 'is-failed' : 'is-changed'}>{RISK_LABELS[kind]}</b>:{' '}
          {printable(text)} <span class="quiet">({use})</span>
        </li>
      ))}
    </ul>
  );
}
