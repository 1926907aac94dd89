import type { HostName, Output } from '@rolecall/protocol';
import { useState } from 'preact/hooks';
import { link } from '../../link/link.ts';
import { useApiQuery } from '../../link/use.ts';
import { Ago } from '../../parts/ago.tsx';
import { ErrorBox } from '../../parts/error-box.tsx';
import { Field } from '../../parts/form/fields.tsx';
import { Form } from '../../parts/form/form.tsx';
import type { Values } from '../../parts/form/values.ts';
import { Allowed } from './allowed.tsx';
import { ConfirmButton } from './confirm-button.tsx';
import { labelsIn } from './labels-in.ts';
import { ShownOnce } from './shown-once.tsx';
import { useAsyncAction } from './use-async-action.ts';

const HOUR_MS = 3_600_000;

/** Creates enrollment commands and lists the enrollment tokens that are still valid. */
export function EnrollmentPart() {
  const tokens = useApiQuery('enroll.list', {}, 10_000);
  return (
    <Allowed answer={tokens} what="enrollment tokens">
      {(rows) => (
        <>
          <EnrollmentForm made={tokens.again} />
          {rows.length === 0 ? (
            <p class="quiet">No active enrollment tokens.</p>
          ) : (
            <OpenTokens rows={rows} again={tokens.again} />
          )}
        </>
      )}
    </Allowed>
  );
}

function EnrollmentForm({ made }: { readonly made: () => void }) {
  const [line, setLine] = useState<string>();
  const create = async ({ host, labels = '', uses, hours }: Values): Promise<void> => {
    const result = await link.call('enroll.create', {
      ...(host && { host: host as HostName }),
      ...{ labels: labelsIn(labels), uses: Number(uses), ttlMs: Number(hours) * HOUR_MS },
    });
    setLine(result.line);
    made();
  };
  return (
    <section class="new">
      <Form label="Generate command" onSubmit={create}>
        <Field label="Host" name="host" placeholder="The machine's hostname" />
        <Field label="Labels" name="labels" placeholder="tier=web" />
        <Field label="Number of hosts" name="uses" type="number" min={1} max={10_000} value="1" required />
        <Field label="Valid for (hours)" name="hours" type="number" min={1} max={720} value="1" required />
      </Form>
      {line && <ShownOnce title="Run this on the host as root. It will not be shown again." text={line} />}
    </section>
  );
}

function OpenTokens({ rows, again }: { readonly rows: Output<'enroll.list'>; readonly again: () => void }) {
  const { isBusy, fault, run } = useAsyncAction();
  const revoke = (id: string) => run(() => link.call('enroll.revoke', { id }).then(again));
  return (
    <>
      {fault && <ErrorBox fault={fault} />}
      <table class="stacks">
        <thead>
          <tr>
            <th>Token</th>
            <th>Host</th>
            <th>Expires</th>
            <th>Uses left</th>
            <th>
              <span class="unseen">Revoke</span>
            </th>
          </tr>
        </thead>
        <tbody>
          {rows.map(({ id, host, expires, usesLeft }) => (
            <tr key={id}>
              <td class="mono">{id}</td>
              <td>{host ?? 'any host'}</td>
              <td>
                <Ago at={expires} />
              </td>
              <td>{usesLeft}</td>
              <td>
                <ConfirmButton does="Revoke" about={`token ${id}`} disabled={isBusy} onConfirm={() => revoke(id)} />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </>
  );
}
