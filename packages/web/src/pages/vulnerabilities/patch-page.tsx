import { NO_BUNDLE } from '@rolecall/protocol/id-parts';
import { useLocation } from 'preact-iso/router';
import { link } from '../../link/link.ts';
import { useGrantsFor } from '../../link/may-call.ts';
import { Card } from '../../parts/card.tsx';
import { Checkbox, RolloutFields } from '../../parts/form/fields.tsx';
import { Form, PlanFirst } from '../../parts/form/form.tsx';
import { rolloutIn, type Values } from '../../parts/form/values.ts';
import { PLAN_DEFAULTS, useOpenPlan } from '../../parts/open-plan.ts';
import { Page } from '../../parts/page.tsx';
import { MAX_HOSTS, PatchFields, patchSettingsIn } from './patch-fields.tsx';

export default function PatchPage() {
  const { query } = useLocation();
  const { cve } = query;
  const openPlan = useOpenPlan();
  const mayRefresh = useGrantsFor('packages.refresh').some(({ approval }) => !approval);
  const plan = async (values: Values): Promise<void> => {
    const [{ where, ...settings }, rollout] = [patchSettingsIn(values), rolloutIn(values)];
    const maxFailed = values.onFailure === 'continue' ? MAX_HOSTS : 1;
    const intent = {
      is: 'patch',
      ...settings,
      refresh: Boolean(values.refresh),
      maxFailed,
      ticket: null,
      ...(cve && { cve }),
    } as const;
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
