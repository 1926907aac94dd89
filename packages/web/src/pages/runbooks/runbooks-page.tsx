import type { RunbookRow } from '@rolecall/protocol';
import { coversRunbook } from '@rolecall/protocol/grant-rights';
import { link } from '../../link/link.ts';
import { useGrantsFor } from '../../link/may-call.ts';
import { useApiQuery } from '../../link/use.ts';
import { EmptyState } from '../../parts/card.tsx';
import { DialogButton } from '../../parts/form/dialog-button.tsx';
import { ParameterFields } from '../../parts/form/fields.tsx';
import { parametersIn, type Values } from '../../parts/form/values.ts';
import { Known } from '../../parts/known.tsx';
import { useOpenPlan } from '../../parts/open-plan.ts';
import { Page } from '../../parts/page.tsx';
import { Table } from '../../parts/table.tsx';
import { inShort } from '../sites/labels.ts';

export default function RunbooksPage() {
  return (
    <Page title="Runbooks">
      <Known answer={useApiQuery('runbooks.list', {})}>
        {(rows) =>
          rows.length === 0 ? (
            <EmptyState title="No runbooks yet" manual="automate/runbooks">
              Add a procedure to a site with <code>defineRunbook</code>, and apply the site.
            </EmptyState>
          ) : (
            <Table
              rows={rows}
              keyOf={({ site, name }) => `${site}/${name}`}
              columns={{
                Runbook: ({ name }) => <b>{name}</b>,
                Site: ({ site }) => site,
                Hosts: ({ hosts }) => inShort(hosts),
                Parameters: ({ fields, error }) => error ?? fields.map(({ name }) => name).join(', '),
                Actions: (runbook) => runbook.error === undefined && <RunButton {...runbook} />,
              }}
            />
          )
        }
      </Known>
    </Page>
  );
}

function RunButton({ site, name, fields }: RunbookRow) {
  const openPlan = useOpenPlan();
  if (!useGrantsFor('runbooks.plan').some((grant) => coversRunbook(grant, { site, name }))) return null;
  const plan = (values: Values) =>
    link.call('runbooks.plan', { site, name, parameters: parametersIn(values, fields) }).then(openPlan);
  return (
    <DialogButton label="Run" title={`Run ${name}`} submit="Plan" onSubmit={plan}>
      <ParameterFields fields={fields} />
      <p class="quiet">You review the steps before they run.</p>
    </DialogButton>
  );
}
