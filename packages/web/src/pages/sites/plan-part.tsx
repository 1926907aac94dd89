import type { PlannedChange, PlanPage, RunId } from '@rolecall/protocol';
import { printable } from '@rolecall/protocol/printable';
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { usePerson } from '../../link/person.ts';
import { useApiQuery } from '../../link/use.ts';
import { ChangeBox } from '../../parts/change/change-box.tsx';
import { ChangeList } from '../../parts/change/change-list.tsx';
import { foldRows } from '../../parts/change/fold-rows.ts';
import { ErrorBox } from '../../parts/error-box.tsx';
import { Known } from '../../parts/known.tsx';
import { Services } from '../../parts/plan-summary.tsx';
import { Warnings } from '../../parts/warnings.tsx';
import { Decision } from './decision.tsx';
import { Disruptions } from './disruptions.tsx';
import { hostsOf, inShort, intentText } from './labels.ts';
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
  const { digest, fault, summary, away, notes, diagnostics = [], total, changes, plan } = page;
  if (digest === null) return <p class="quiet">Comparing hosts with the site…</p>;
  return (
    <>
      {fault && <ErrorBox fault={fault} />}
      <Decision page={page} refresh={refresh} apply={apply?.(page)}>
        {summary && <Services services={summary.services} />}
        <Scope page={page} />
        <ul class="warnings">
          {away.count > 0 && <li>Offline (will not be changed): {inShort(away)}</li>}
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
        <Disruptions page={page} />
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

function placeOf(items: readonly PlannedChange[]): string {
  const [hosts, ...others] = new Set(items.map((item) => inShort(item.hosts)));
  return `${items[0]?.use} on ${others.length === 0 ? hosts : 'several hosts'}`;
}

function Changes({ changes }: { readonly changes: readonly PlannedChange[] }) {
  // Hosts respond in any order. Keep the variants of a resource together.
  const byResource = Map.groupBy(changes, ({ use, change }) => `${use} ${change.kind} ${change.key}`);
  const rows = foldRows([...byResource.values()].flat());
  const show = (item: PlannedChange, isFolded: boolean) => (
    <ChangeBox
      key={changes.indexOf(item)}
      change={item.change}
      open={!isFolded && rows.length <= 5}
      beside={<span class="quiet place">{placeOf([item])}</span>}
    />
  );
  return <ChangeList rows={rows} show={show} placeOf={placeOf} />;
}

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
