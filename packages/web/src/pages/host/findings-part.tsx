import type { HostName, Output } from '@rolecall/protocol';
import { printable } from '@rolecall/protocol/printable';
import { useState } from 'preact/hooks';
import { link } from '../../link/link.ts';
import { useMayCall } from '../../link/may-call.ts';
import { Card, ManualLink } from '../../parts/card.tsx';
import { Form } from '../../parts/form/form.tsx';
import { Table } from '../../parts/table.tsx';

/** Scans a host on request, because a scan reads many files. */
export function FindingsPart({ host }: { readonly host: HostName }) {
  const [result, setResult] = useState<Output<'hosts.discover'>>();
  const mayScan = useMayCall('hosts.discover');
  return (
    <Card
      title="Unmanaged findings"
      beside={
        mayScan && <Form label="Scan now" onSubmit={() => link.call('hosts.discover', { host }).then(setResult)} />
      }
    >
      <p class="quiet">
        A scan lists the packages, files, users, keys and jobs that neither the distribution nor a site accounts for. It
        changes nothing{mayScan || ', but needs permission to run commands'}.{' '}
        <ManualLink page="fleet/discover">Turn findings into code</ManualLink>
      </p>
      {result?.gaps.map((gap) => (
        <p key={gap} class="notice">
          Not checked: {printable(gap)}
        </p>
      ))}
      {result && (
        <Table
          rows={result.findings}
          empty={
            result.gaps.length === 0
              ? 'Everything is accounted for.'
              : 'The scan is incomplete, so there may be findings.'
          }
          columns={{
            Name: ({ name }) => <code>{printable(name)}</code>,
            Kind: ({ kind }) => kind,
            Finding: ({ detail, accepted }) => (
              <>
                {printable(detail)} {accepted && <span class="quiet">Accepted: {accepted}</span>}
              </>
            ),
          }}
        />
      )}
    </Card>
  );
}
