import type { Output } from '@rolecall/protocol';
import { readable } from '@rolecall/protocol/diagnostic';
import { foldNames } from '@rolecall/protocol/fold-names';
import { Table } from '../../parts/table.tsx';
import { StateLabel } from './vulnerability-table.tsx';

/** Lists the hosts that have one vulnerability, and those for which that is unknown. */
export const Exposure = ({ findings, hostGroups, unknown, warnings }: Output<'vulnerabilities.list'>) => (
  <>
    {unknown.map(({ why, hosts }) => (
      <p key={why} class="notice">
        Unknown for {foldNames(hosts)}: {why}
      </p>
    ))}
    {warnings?.map((text) => (
      <p key={text} class="notice">
        Warning: {readable(text)}
      </p>
    ))}
    <Table
      rows={findings.flatMap((finding) => (hostGroups[finding.hostGroup] ?? []).map((host) => ({ ...finding, host })))}
      empty={unknown.length === 0 ? 'No host is affected.' : 'No other host is known to be affected.'}
      columns={{
        Host: ({ host }) => (
          <a data-row href={`/hosts/${host}?tab=software`}>
            {host}
          </a>
        ),
        Severity: ({ severity }) => severity ?? 'unrated',
        State: ({ state, needsPro }) => <StateLabel state={state} needsPro={needsPro} />,
        Package: (finding) => finding.package,
        Installed: ({ installed }) => installed,
        'Fixed in': ({ fixed }) => fixed,
      }}
    />
  </>
);
