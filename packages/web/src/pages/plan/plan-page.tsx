import type { PlanPage as Plan, RunEventOf, RunId } from '@rolecall/protocol';
import { useLocation, useRoute } from 'preact-iso/router';
import { link } from '../../link/link.ts';
import { useGrantsFor } from '../../link/may-call.ts';
import { usePerson } from '../../link/person.ts';
import { useApiQuery } from '../../link/use.ts';
import { ErrorBox } from '../../parts/error-box.tsx';
import { Field } from '../../parts/form/fields.tsx';
import { Form } from '../../parts/form/form.tsx';
import type { Values } from '../../parts/form/values.ts';
import { Known } from '../../parts/known.tsx';
import { Page } from '../../parts/page.tsx';
import { useApiAction } from '../../parts/use-api-action.ts';
import { intentText } from '../run/intent-text.ts';
import { runbookOf, usePlanAgain } from '../run/plan-again.ts';
import { Scope } from '../run/run-head.tsx';
import { hostsOf, needsTypedConfirmation } from '../sites/labels.ts';
import { PlanPart } from '../sites/plan-part.tsx';
import { Steps } from './steps.tsx';

type Created = RunEventOf<'created'>;

/** Shows a plan for review. Every action that changes hosts leads here first. */
export default function PlanPage() {
  const plan = (useRoute().params.id ?? '') as RunId;
  const summary = useApiQuery('runs.summary', { run: plan });
  const created = summary.data?.events[0]?.body as Created | undefined;
  return (
    <Page title={created ? `Review: ${intentText({ ...created, mode: 'apply' })}` : 'Review'}>
      <Known answer={summary}>{() => created && <Review key={plan} created={created} />}</Known>
    </Page>
  );
}

function Review({ created }: { readonly created: Created }) {
  const act = useApiAction();
  const again = usePlanAgain(created, act);
  return (
    <>
      <dl class="run-facts">
        <Scope created={created} />
      </dl>
      {act.fault && <ErrorBox fault={act.fault} />}
      {created.intent.is === 'recipe' && <Steps plan={created.run} />}
      <PlanPart
        plan={created.run}
        isLatest={false}
        again={again}
        apply={(page) => <Apply created={created} page={page} />}
      />
    </>
  );
}

/** Applies exactly the plan on the page. Another operator's plan goes through an approval instead. */
function Apply({ created, page: { digest, hosts } }: { readonly created: Created; readonly page: Plan }) {
  const { run: plan, intent, bundle, limit, resumes, operator, review } = created;
  const isRunbook = runbookOf(created) !== undefined;
  const [{ name }, { route }] = [usePerson(), useLocation()];
  const grants = useGrantsFor(isRunbook ? 'runbooks.start' : 'runs.start');
  if (operator !== name || review === 'propose' || intent.is === 'check' || grants.every(({ approval }) => approval))
    return null;
  const mustType = needsTypedConfirmation(hosts.count) || intent.is === 'destroy';
  const apply = async ({ count }: Values): Promise<void> => {
    if (mustType && count?.trim() !== `${hosts.count}`)
      throw new Error(`This plan changes ${hostsOf(hosts.count)}. Type ${hosts.count} to apply it.`);
    const { run } = await (isRunbook
      ? link.call('runbooks.start', { plan })
      : link.call('runs.start', {
          mode: 'apply',
          plan,
          expects: digest,
          intent,
          bundle,
          limit,
          resumes,
          simulate: false,
        }));
    route(`/runs/${run}`);
  };
  const label = hosts.count === 0 ? 'Apply anyway' : `Apply to ${hostsOf(hosts.count)}`;
  return (
    <Form label={isRunbook ? 'Run these steps' : label} onSubmit={apply}>
      {mustType && <Field label={`Type ${hosts.count} to confirm`} name="count" required />}
    </Form>
  );
}
