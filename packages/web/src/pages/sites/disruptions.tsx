import type { PlanPage } from '@rolecall/protocol';
import { printable } from '@rolecall/protocol/printable';
import { Risks } from '../../parts/plan-summary.tsx';
import { DISTURBS, inShort } from './labels.ts';

type Disturbed = PlanPage['disturbed'][number];

const Lines = ({ disturbed }: { readonly disturbed: readonly Disturbed[] }) => (
  <ul class="summary-lines warnings">
    {disturbed.map(({ how, what, hosts }) => (
      <li key={`${how} ${what} ${hosts.text}`}>
        <b>{DISTURBS[how]}</b>: {printable(what)} on {inShort(hosts)}
      </li>
    ))}
  </ul>
);

/** Lists a plan's risks, and the disruptions that they do not already name. */
export function Disruptions({ page: { summary, disturbed } }: { readonly page: PlanPage }) {
  const risks = summary?.risks ?? [];
  const isNamed = ({ how, what, hosts }: Disturbed): boolean =>
    how === 'stops' &&
    risks.some(
      ({ kind, text }) =>
        (kind === 'restart' || kind === 'downtime') && `service ${text},`.startsWith(`${what} on ${hosts.text},`),
    );
  // Every command, unit and new service is in this group, so it would bury the others.
  const possible = disturbed.filter(({ how }) => how === 'may stop');
  const others = disturbed.filter((it) => it.how !== 'may stop' && !isNamed(it));
  return (
    <>
      <Risks risks={risks} isHarmless={summary?.isHarmless === true} />
      {others.length > 0 && <Lines disturbed={others} />}
      {possible.length > 0 && (
        <details>
          <summary class="quiet">Other changes that could interrupt a service ({possible.length})</summary>
          <Lines disturbed={possible} />
        </details>
      )}
    </>
  );
}
