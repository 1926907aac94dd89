import type { RunEventOf, RunId } from '@rolecall/protocol';
import { succeeded } from '@rolecall/protocol/run-result';
import { useState } from 'preact/hooks';
import { useMayCall } from '../../link/may-call.ts';
import { useApiQuery } from '../../link/use.ts';
import { Card } from '../../parts/card.tsx';
import { ErrorBox } from '../../parts/error-box.tsx';
import { Known } from '../../parts/known.tsx';
import { PLAN_DEFAULTS, useOpenPlan } from '../../parts/open-plan.ts';
import { useApiAction } from '../../parts/use-api-action.ts';
import { Exposure } from '../vulnerabilities/exposure.tsx';
import { runbookOf, usePlanAgain } from './plan-again.ts';

interface Props {
  readonly created: RunEventOf<'created'>;
  readonly finished: RunEventOf<'finished'>;
}

/** Shows the consequences of a finished apply, and offers to retry it or roll it back. Both start with a plan. */
export function FollowUp({ created, finished: { outcome, rollback } }: Props) {
  const { run, intent, bundle, skips, site } = created;
  const [act, openPlan] = [useApiAction(), useOpenPlan()];
  const mayPlan = useMayCall(runbookOf(created) ? 'runbooks.plan' : 'runs.start');
  const planAgain = usePlanAgain(created, act);
  const retry = !succeeded(outcome) && planAgain;
  const sites = useApiQuery('sites.list', retry && intent.is === 'converge' ? {} : undefined).data;
  const latest = sites?.find((row) => row.site === site)?.applied;
  const canUndo = intent.is === 'converge' && outcome !== 'ok' && rollback === undefined;
  const undo = () => act.call('runs.start', { ...PLAN_DEFAULTS, intent: { is: 'undo', run }, bundle, skips });
  return (
    <>
      {rollback && <AutomaticRollback run={rollback} />}
      {mayPlan && (retry || canUndo) && (
        <p class="actions">
          {retry && (
            <button type="button" disabled={act.isBusy} onClick={retry}>
              Retry…
            </button>
          )}
          {canUndo && (
            <button type="button" disabled={act.isBusy} onClick={() => undo().then(openPlan)}>
              Roll back…
            </button>
          )}
          {latest && latest.run !== run && latest.run !== rollback && (
            <span class="is-changed">The site has had later runs. A retry goes back to this run's version.</span>
          )}
          {act.isBusy && <output class="quiet">Planning…</output>}
        </p>
      )}
      {act.fault && <ErrorBox fault={act.fault} />}
      {intent.is === 'patch' && intent.cve !== undefined && <RemainingExposure id={intent.cve} />}
    </>
  );
}

function AutomaticRollback({ run }: { readonly run: RunId }) {
  const [outcome, setOutcome] = useState<string>();
  const { data, fault } = useApiQuery('runs.summary', outcome ? undefined : { run }, 1_000);
  const last = data?.events.at(-1)?.body;
  if (last?.event === 'finished') setOutcome(last.outcome);
  const ended = succeeded(outcome)
    ? 'Rolled back automatically'
    : `The automatic rollback did not succeed (${outcome})`;
  return (
    <p class="notice" role="status">
      <b>{outcome ? ended : 'An automatic rollback was started'}</b> in run <a href={`/runs/${run}`}>{run}</a>.{' '}
      {fault?.message}
    </p>
  );
}

/** The run's result covers only its own hosts, at the time when it ended. */
const RemainingExposure = ({ id }: { readonly id: string }) => (
  <Card title={`Hosts that still have ${id}`}>
    <Known answer={useApiQuery('vulnerabilities.list', { where: '*', id }, 5_000)}>
      {(report) => <Exposure {...report} />}
    </Known>
  </Card>
);
