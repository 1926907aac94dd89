import type { HostDrift, HostInstance } from '@rolecall/protocol';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { printable } from '@rolecall/protocol/printable';
import { Ago } from '../../parts/ago.tsx';
import { Card } from '../../parts/card.tsx';
import { StatusLabel } from '../../parts/status-label.tsx';

interface Props {
  readonly applied: readonly HostInstance[];
  readonly drift: readonly HostDrift[];
}

/** Lists the instances applied to a host, with their last run and drift status. */
export function AppliedPart({ applied, drift }: Props) {
  return (
    <Card title="Applied roles">
      {applied.length === 0 ? (
        <p class="quiet">Nothing has been applied to this host yet.</p>
      ) : (
        <table class="stacks">
          <thead>
            <tr>
              <th>Role</th>
              <th>Site</th>
              <th>Last run</th>
              <th>Drift</th>
            </tr>
          </thead>
          <tbody>
            {applied.map((row) => (
              <Row key={`${row.site} ${row.instance}`} one={row} drift={drift.find(({ site }) => site === row.site)} />
            ))}
          </tbody>
        </table>
      )}
    </Card>
  );
}

function Row({ one, drift }: { readonly one: HostInstance; readonly drift: HostDrift | undefined }) {
  const { site, instance, run, operator, started, outcome } = one;
  const { use } = partsOfInstance(instance);
  return (
    <tr>
      <td>{use}</td>
      <td>
        <a href={`/sites/${encodeURIComponent(site)}`}>{site}</a>
      </td>
      <td>
        <StatusLabel word={outcome ?? 'running'} />{' '}
        <a data-row href={`/runs/${run}`}>
          {run}
        </a>{' '}
        <span class="quiet">
          by {operator}, <Ago at={started} />
        </span>
      </td>
      <td>
        <Drifted use={use} drift={drift} />
      </td>
    </tr>
  );
}

function Drifted({ use, drift }: { readonly use: string; readonly drift: HostDrift | undefined }) {
  const found = drift?.drifted.find((drifted) => drifted.use === use);
  if (found !== undefined)
    return (
      <>
        <StatusLabel word="drifted" /> since <Ago at={found.since} />
        <ul class="plain-list mono">
          {found.changes.map((change) => (
            <li key={change}>{printable(change)}</li>
          ))}
        </ul>
      </>
    );
  if (drift?.why !== undefined) return <span class="quiet">Unknown: {drift.why}</span>;
  if (drift === undefined || drift.checked === null)
    return <span class="quiet">Unknown: not checked since the last apply</span>;
  return (
    <>
      <StatusLabel word="ok">none</StatusLabel>{' '}
      <span class="quiet">
        <Ago at={drift.checked} />
      </span>
    </>
  );
}
