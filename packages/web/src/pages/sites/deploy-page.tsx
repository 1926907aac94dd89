import type { DeployedVersion } from '@rolecall/protocol';
import { FAILURE_ACTIONS } from '@rolecall/protocol/rollout-choices';
import { useRoute } from 'preact-iso/router';
import { link } from '../../link/link.ts';
import { useApiQuery } from '../../link/use.ts';
import { Card, EmptyState } from '../../parts/card.tsx';
import { Field, ParameterFields, RolloutFields } from '../../parts/form/fields.tsx';
import { Form, PlanFirst } from '../../parts/form/form.tsx';
import { parametersIn, rolloutIn, type Values } from '../../parts/form/values.ts';
import { Known } from '../../parts/known.tsx';
import { useOpenPlan } from '../../parts/open-plan.ts';
import { Page } from '../../parts/page.tsx';
import { useSearchParam } from '../../shell/search-param.ts';
import { commitText, VersionsPart } from './versions-part.tsx';

type Origin = NonNullable<DeployedVersion['origin']>;

/** Plans a site's applied code with other parameters. */
export default function DeployPage() {
  const { name: site = '' } = useRoute().params;
  const deployed = useApiQuery('site.versions', { site });
  return (
    <Page title={`Deploy ${site}`}>
      <Known answer={deployed}>
        {(known) => (
          <>
            <NewVersion
              origins={[
                ...new Map(known.versions.flatMap(({ origin }) => (origin ? [[origin.run, origin]] : []))).values(),
              ]}
            />
            <Card title="Deployed now">
              <VersionsPart {...known} />
            </Card>
          </>
        )}
      </Known>
    </Page>
  );
}

function NewVersion({ origins }: { readonly origins: readonly Origin[] }) {
  const [selected, select] = useSearchParam('from');
  // The newest version may have been a trial on a few hosts, so it is not a safe default.
  const origin = origins.length === 1 ? origins[0] : origins.find(({ run }) => run === selected);
  if (origins.length === 0)
    return (
      <EmptyState title="There is no applied version to start from" manual="fleet/web">
        Apply the site once with <code>controller apply</code>.
      </EmptyState>
    );
  const choice = origins.length > 1 && (
    <label>
      Start from{' '}
      <select value={selected} onChange={({ currentTarget }) => select(currentTarget.value)}>
        <option value="">Choose a version</option>
        {origins.map(({ run, git, operator, parameters }) => (
          <option
            key={run}
            value={run}
          >{`${run} by ${operator} (${[commitText(git), ...Object.entries(parameters).map((pair) => pair.join('='))].join(', ')})`}</option>
        ))}
      </select>
    </label>
  );
  return (
    <Card title="Parameters" beside={choice}>
      {origin ? (
        <DeployForm key={origin.run} {...origin} />
      ) : (
        <p>The hosts have different versions. Choose the one whose code and parameters to start from.</p>
      )}
    </Card>
  );
}

function DeployForm({ run, parameters: current }: Origin) {
  const form = useApiQuery('site.form', { run });
  const openPlan = useOpenPlan();
  const plan = async (values: Values): Promise<void> => {
    const parameters = parametersIn(values, form.data?.fields ?? [], current);
    openPlan(
      await link.call('site.deploy', { run, parameters, limit: values.limit?.trim() || null, ...rolloutIn(values) }),
    );
  };
  return (
    <Known answer={form}>
      {({ fields, branch, within }) => (
        <Form label="Plan" onSubmit={plan} beside={<PlanFirst />}>
          {branch && (
            <p class="notice">
              This site follows the branch {branch}. Its next commit is applied with the parameters of{' '}
              <code>controller sites follow</code>, not with these.
            </p>
          )}
          {within && (
            <p class="notice">
              This code was applied by an operator who is limited to <code>{within.join(' or ')}</code>, so it can only
              be deployed there.
            </p>
          )}
          {fields.length === 0 && <p class="quiet">This site declares no parameters. Deploying applies it again.</p>}
          <ParameterFields fields={fields} current={current} />
          <Field
            label="Limit to hosts"
            name="limit"
            placeholder="All hosts of the site"
            hint="Names or an expression"
          />
          <RolloutFields onFailure={FAILURE_ACTIONS} unset="As in the site" />
        </Form>
      )}
    </Known>
  );
}
