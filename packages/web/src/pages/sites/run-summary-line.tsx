import type { HostSummary, RunRow } from '@rolecall/protocol';
import { Ago } from '../../parts/ago.tsx';
import { StatusLabel } from '../../parts/status-label.tsx';
import { hostsOf, outcomeOf } from './labels.ts';

const MAX_LINKS = 4;

/** One-line summary of a run: outcome, time and operator. */
export function RunSummaryLine({ run }: { readonly run: RunRow | null }) {
  if (run === null) return <span class="quiet">never</span>;
  return (
    <>
      <a href={`/runs/${run.run}`}>
        <StatusLabel word={run.outcome ?? 'running'}>{outcomeOf(run)}</StatusLabel>
      </a>{' '}
      <span class="quiet">
        <Ago at={run.finished ?? run.started} /> by {run.operator}
      </span>
    </>
  );
}

/** Points to a failed apply that later runs have not resolved. */
export const UnresolvedFailure = ({ run }: { readonly run: RunRow }) => (
  <p>
    Unresolved {run.kind}: <RunSummaryLine run={run} />
  </p>
);

/** Renders a few hosts as links, or many in compact form. */
export function Hosts({ hosts: { count, names, text } }: { readonly hosts: HostSummary }) {
  if (count > MAX_LINKS)
    return (
      <span title={text}>
        {hostsOf(count)}: <span class="mono">{text}</span>
      </span>
    );
  return (
    <>
      {names.map((name, at) => (
        <>
          {at > 0 && ', '}
          <a key={name} href={`/hosts/${name}`}>
            {name}
          </a>
        </>
      ))}
    </>
  );
}
