import { foldNames } from '@rolecall/protocol/fold-names';
import { NO_BUNDLE } from '@rolecall/protocol/id-parts';
import { useLocation } from 'preact-iso/router';
import { CallError, link } from '../../link/link.ts';
import { useGrantsFor } from '../../link/may-call.ts';
import { Card } from '../../parts/card.tsx';
import { Checkbox, RolloutFields } from '../../parts/form/fields.tsx';
import { Form, PlanFirst } from '../../parts/form/form.tsx';
import { rolloutIn, type Values } from '../../parts/form/values.ts';
import { PLAN_DEFAULTS, useOpenPlan } from '../../parts/open-plan.ts';
import { Page } from '../../parts/page.tsx';
import { MAX_HOSTS, PatchFields, patchSettingsIn } from './patch-fields.tsx';

const MAX_REASONS = 10;

/** With old lists, the run would succeed and miss updates. */
async function refreshLists(where: string): Promise<void> {
  const { failed } = await link.call('packages.refresh', { where });
  if (failed.length === 0) return;
  throw new CallError({
    code: 'stale_lists',
    message: `The package lists could not be fetched on ${foldNames(failed.map(({ host }) => host))}.`,
    lastLines: failed.slice(0, MAX_REASONS).map(({ host, reason }) => `${host}: ${reason}`),
    hint: 'Fix the cause, leave those hosts out, or clear the checkbox to accept their old lists.',
  });
}

export default function PatchPage() {
  const { query } = useLocation();
  const { cve } = query;
  const openPlan = useOpenPlan();
  const mayRefresh = useGrantsFor('packages.refresh').some(({ approval }) => !approval);
  const plan = async (values: Values): Promise<void> => {
    const [{ where, ...settings }, rollout] = [patchSettingsIn(values), rolloutIn(values)];
    if (values.refresh) await refreshLists(where);
    const maxFailed = values.onFailure === 'continue' ? MAX_HOSTS : 1;
    const intent = { is: 'patch', ...settings, maxFailed, ticket: null, ...(cve && { cve }) } as const;
    openPlan(await link.call('runs.start', { ...PLAN_DEFAULTS, ...rollout, intent, bundle: NO_BUNDLE, limit: where }));
  };
  return (
    <Page title="Patch hosts">
      <Card key={JSON.stringify(query)} title={cve ? `Install the fix for ${cve}` : 'Install updates'}>
        <Form label="Plan" onSubmit={plan} beside={<PlanFirst />}>
          <PatchFields {...query} />
          {mayRefresh ? (
            <Checkbox label="Refresh the package lists first" name="refresh" checked />
          ) : (
            <p class="notice">
              You may not run commands, so the plan uses the package lists that the hosts already have.
            </p>
          )}
          <RolloutFields onFailure={['stop', 'continue']} unset="Default" />
        </Form>
      </Card>
    </Page>
  );
}
