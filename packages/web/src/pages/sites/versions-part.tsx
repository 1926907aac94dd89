import type { DeployedVersion, GitOrigin, Output } from '@rolecall/protocol';
import { printable } from '@rolecall/protocol/printable';
import { Ago } from '../../parts/ago.tsx';
import { Table } from '../../parts/table.tsx';
import { Hosts } from './run-summary-line.tsx';

export const commitText = (git: GitOrigin | undefined): string =>
  git === undefined ? 'not from git' : `${git.commit.slice(0, 12)}${git.dirty ? ' with uncommitted changes' : ''}`;

export function Parameters({ origin }: Pick<DeployedVersion, 'origin'>) {
  const given = Object.entries(origin?.parameters ?? {});
  if (given.length === 0) return <span class="quiet">{origin ? 'defaults' : 'unknown'}</span>;
  return (
    <>
      {given.map(([name, value]) => (
        <code key={name} class="tag">
          {printable(`${name}=${value}`)}
        </code>
      ))}
    </>
  );
}

/** Shows the commit and the parameters that each group of hosts has. */
export const VersionsPart = ({ versions, more, partial }: Output<'site.versions'>) => (
  <>
    {partial.map(({ run, hosts }) => (
      <p key={run} class="notice">
        Run <a href={`/runs/${run}`}>{run}</a> has started to change <Hosts hosts={hosts} />, and has not succeeded
        there.
      </p>
    ))}
    <Table
      rows={versions}
      empty="Nothing has been applied successfully yet."
      columns={{
        Hosts: ({ hosts }) => <Hosts hosts={hosts} />,
        Version: ({ version }) => version ?? 'unknown',
        Roles: ({ uses }) => uses.join(', '),
        Commit: ({ origin }) => (
          <span class={origin?.git ? 'mono' : 'quiet'} title={origin?.git?.author}>
            {origin ? commitText(origin.git) : 'unknown'}
          </span>
        ),
        Parameters,
        Applied: ({ origin }) =>
          origin && (
            <a href={`/runs/${origin.run}`}>
              <Ago at={origin.at} /> by {origin.operator}
            </a>
          ),
      }}
    />
    {more > 0 && <p class="quiet">{more} more groups are not shown.</p>}
  </>
);
