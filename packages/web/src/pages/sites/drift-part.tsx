import type { Output } from '@rolecall/protocol';
import { printable } from '@rolecall/protocol/printable';
import { Ago } from '../../parts/ago.tsx';
import { Warnings } from '../../parts/warnings.tsx';
import { Hosts } from './run-summary-line.tsx';

/** Shows what has drifted and since when, and which hosts could not be checked. */
export function DriftPart({
  site: { drift, drifted, more, away, unknown, diagnostics = [] },
  check,
  isBusy,
}: {
  readonly site: Output<'sites.show'>;
  /** Starts a drift check. Undefined if the operator lacks permission. */
  readonly check: (() => void) | undefined;
  readonly isBusy: boolean;
}) {
  if (drift === null) return null;
  return (
    <section class="card" aria-labelledby="drift">
      <div class="heading">
        <h2 id="drift">Drift</h2>
        {check && (
          <button type="button" disabled={isBusy} onClick={check}>
            Check now
          </button>
        )}
        {drift.checked !== null && (
          <span class="quiet">
            checked <Ago at={drift.checked} />
          </span>
        )}
      </div>
      {drift.is === 'none' && <p>No drift detected.</p>}
      {drift.is === 'unchecked' && <p>The hosts have not been checked since the last apply.</p>}
      {drift.is === 'unknown' && <p>Drift status unknown: {drift.why}.</p>}
      {drifted.length > 0 && (
        <table class="stacks">
          <thead>
            <tr>
              <th>Hosts</th>
              <th>Use</th>
              <th>Difference</th>
              <th>First seen</th>
            </tr>
          </thead>
          <tbody>
            {drifted.map(({ use, changes, since, hosts }) => (
              <tr key={`${use} ${since} ${hosts.text}`}>
                <td>
                  <Hosts hosts={hosts} />
                </td>
                <td>{use}</td>
                <td class="mono">
                  {changes.map((change) => (
                    <div key={change}>{printable(change)}</div>
                  ))}
                </td>
                <td>
                  <Ago at={since} />
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {more > 0 && (
        <p class="quiet">
          {more} more differences. Run <code>controller drift</code> to list them all.
        </p>
      )}
      {unknown.map(({ use, why, hosts }) => (
        <p key={`${use} ${why}`}>
          Unknown for {use} on <Hosts hosts={hosts} />: {printable(why)}
        </p>
      ))}
      <Warnings diagnostics={diagnostics} />
      {away.count > 0 && (
        <p>
          Unreachable: <Hosts hosts={away} />
        </p>
      )}
    </section>
  );
}
