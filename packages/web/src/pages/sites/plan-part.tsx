import type { PlannedChange, PlanPage, RunId } from '@rolecall/protocol';
import { printable } from '@rolecall/protocol/printable';
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { usePerson } from '../../link/person.ts';
import { useApiQuery } from '../../link/use.ts';
import { ChangeBox } from '../../parts/change/change-box.tsx';
import { ErrorBox } from '../../parts/error-box.tsx';
import { Known } from '../../parts/known.tsx';
import { Warnings } from '../../parts/warnings.tsx';
import { Decision } from './decision.tsx';
import { DISTURBS, hostsOf, inShort, intentText } from './labels.ts';
import { RunSummaryLine } from './run-summary-line.tsx';

interface Props {
  readonly plan: RunId;
  readonly isLatest: boolean;
  /** Plans again with the same input. */
  readonly again: (() => void) | undefined;
  /** Renders the control that applies the plan. */
  readonly apply?: ((page: PlanPage) => ComponentChildren) | undefined;
}

/** Shows a plan with its changes and approval controls. */
export function PlanPart({ plan, isLatest, again, apply }: Props) {
  const [isFinished, setFinished] = useState(false);
  const answer = useApiQuery('plans.show', { plan, from: 0 }, isFinished ? undefined : 500);
  if (!isFinished && answer.data?.digest) setFinished(true);
  const { access } = usePerson();
  return (
    <section aria-labelledby="plan" class="plan">
      <div class="heading">
        <h2 id="plan">{isLatest ? 'Latest plan' : 'Plan'}</h2>
        {access !== 'view' && again && (
          <button type="button" onClick={again}>
            Plan again
          </button>
        )}
        {answer.data && <RunSummaryLine run={answer.data.plan} />}
        {!apply && <a href={`/plans/${plan}`}>Review</a>}
      </div>
      <Known answer={answer}>{(page) => <PlanDetails page={page} refresh={answer.again} apply={apply} />}</Known>
    </section>
  );
}

function PlanDetails({
  page,
  refresh,
  apply,
}: Pick<Props, 'apply'> & { readonly page: PlanPage; readonly refresh: () => void }) {
  const { digest, fault, away, disturbed, notes, diagnostics = [], total, changes, plan } = page;
  if (digest === null) return <p class="quiet">Comparing hosts with the site…</p>;
  return (
    <>
      {fault && <ErrorBox fault={fault} />}
      <Decision page={page} refresh={refresh} apply={apply?.(page)}>
        <Scope page={page} />
        <ul class="warnings">
          {away.count > 0 && <li>Offline (will not be changed): {inShort(away)}</li>}
          {disturbed.map(({ how, what, hosts: affected }) => (
            <li key={`${how} ${what} ${affected.text}`}>
              <b>{DISTURBS[how]}</b>: {printable(what)} on {inShort(affected)}
            </li>
          ))}
          {notes
            .filter(({ code }) => code === undefined)
            .map(({ about, note }) => (
              <li key={`${about} ${note}`}>
                {about}: {printable(note)}
              </li>
            ))}
        </ul>
        <div class="warnings">
          <Warnings diagnostics={diagnostics} />
        </div>
      </Decision>
      <Changes changes={changes} />
      {changes.length < total && <More plan={plan.run} from={changes.length} total={total} />}
    </>
  );
}

/** Shows the plan's purpose and the hosts that it affects. */
function Scope({ page: { plan, intent, hosts, all, away, limit } }: { readonly page: PlanPage }) {
  const purpose = intentText(intent);
  const isAll = hosts.count === all && all > 1;
  return (
    <p class="reach">
      {purpose !== undefined && <b>{purpose} </b>}
      {plan.outcome === 'failed' && <b>This plan failed, so it cannot be applied. </b>}
      {hosts.count === 0 && plan.outcome !== 'failed' && `No changes on ${hostsOf(all - away.count)}.`}
      {hosts.count > 0 && (
        <>
          <b>
            {isAll && 'All '}
            {hostsOf(hosts.count)} {hosts.count === 1 ? 'changes' : 'change'}
          </b>
          {hosts.count < all && ` of ${all.toLocaleString('en')}`}: <span class="mono">{hosts.text}</span>
        </>
      )}
      {limit !== null && ` (planned for ${limit})`}
    </p>
  );
}

const Changes = ({ changes }: { readonly changes: readonly PlannedChange[] }) => (
  <div>
    {changes.map(({ use, change, hosts }, at) => (
      <ChangeBox
        key={at}
        change={change}
        open={changes.length <= 5}
        beside={
          <span class="quiet">
            {use} on {inShort(hosts)}
          </span>
        }
      />
    ))}
  </div>
);

/** Button that loads the next page of a long plan. */
function More({ plan, from, total }: { readonly plan: RunId; readonly from: number; readonly total: number }) {
  const [isExpanded, setExpanded] = useState(false);
  if (isExpanded) return <ChangesFrom plan={plan} from={from} total={total} />;
  return (
    <p>
      {from.toLocaleString('en')} of {total.toLocaleString('en')} distinct changes shown.{' '}
      <button type="button" onClick={() => setExpanded(true)}>
        Show more
      </button>
    </p>
  );
}

function ChangesFrom({ plan, from, total }: { readonly plan: RunId; readonly from: number; readonly total: number }) {
  const answer = useApiQuery('plans.show', { plan, from });
  return (
    <Known answer={answer}>
      {({ changes }) => (
        <>
          <Changes changes={changes} />
          {from + changes.length < total && <More plan={plan} from={from + changes.length} total={total} />}
        </>
      )}
    </Known>
  );
}
