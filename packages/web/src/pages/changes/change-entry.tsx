import type { ChangedHost, ChangeFilter, MadeChange } from '@rolecall/protocol';
import { useState } from 'preact/hooks';
import { useApiQuery } from '../../link/use.ts';
import { ChangeBox } from '../../parts/change/change-box.tsx';
import { ErrorBox } from '../../parts/error-box.tsx';
import { Known } from '../../parts/known.tsx';
import { momentOf } from '../../parts/time.ts';
import { useApiAction } from '../../parts/use-api-action.ts';

interface Props {
  readonly made: MadeChange;
  readonly filter: ChangeFilter;
}

/** Renders an applied change and the hosts that it affected. */
export const Made = ({ made, filter }: Props) =>
  made.versions > 1 ? <Versions made={made} filter={filter} /> : <SingleChange made={made} filter={filter} />;

/** Renders a resource whose change differs between hosts. */
function Versions({ made, filter }: Props) {
  const { change, count, versions, outcome } = made;
  return (
    <ChangeBox
      change={{ ...change, differences: [] }}
      outcome={outcome}
      beside={
        <span class="on">
          {versions.toLocaleString('en')} versions on {count.toLocaleString('en')} hosts
        </span>
      }
    >
      <VersionList made={made} filter={filter} />
    </ChangeBox>
  );
}

function VersionList({ made, filter }: Props) {
  const [before, setBefore] = useState<readonly MadeChange[]>([]);
  const last = before.at(-1)?.id;
  const page = useApiQuery('changes.list', { ...filter, like: made.id, ...(last && { before: last }), most: 50 });
  return (
    <>
      {before.map((version) => (
        <SingleChange key={version.id} made={version} filter={filter} />
      ))}
      <Known answer={page}>
        {({ changes, next }) => (
          <>
            {changes.map((version) => (
              <SingleChange key={version.id} made={version} filter={filter} />
            ))}
            {next !== null && (
              <button type="button" onClick={() => setBefore([...before, ...changes])}>
                Show more of {made.versions.toLocaleString('en')} versions
              </button>
            )}
          </>
        )}
      </Known>
    </>
  );
}

function SingleChange({ made, filter }: Props) {
  const { change, outcome, hosts, count, corrects } = made;
  const [only] = count === 1 ? hosts : [];
  return (
    <ChangeBox
      change={change}
      outcome={outcome}
      durationMs={only?.durationMs}
      fault={hosts[0]?.fault}
      beside={<span class="on">on {only === undefined ? `${count.toLocaleString('en')} hosts` : only.host}</span>}
    >
      <p>
        {corrects
          ? 'This had drifted since the last apply, and was corrected.'
          : `The site ${made.site} had changed, or was applied to this host for the first time.`}{' '}
        <a href={`/runs/${made.run}`}>View run</a>
      </p>
      <Hosts made={made} filter={filter} />
    </ChangeBox>
  );
}

function Hosts({
  made,
  filter: { since, until, where },
}: {
  readonly made: MadeChange;
  readonly filter: ChangeFilter;
}) {
  const [more, setMore] = useState<readonly ChangedHost[]>([]);
  const { call, isBusy, fault } = useApiAction();
  const hosts = [...new Map([...made.hosts, ...more].map((entry) => [entry.host, entry])).values()];
  const load = async (): Promise<void> => {
    const after = hosts.at(-1)?.host;
    const criteria = Object.fromEntries(Object.entries({ since, until, where, after }).filter(([, value]) => value));
    const page = await call('changes.hosts', { id: made.id, most: 500, ...criteria });
    setMore((before) => [...before, ...(page?.hosts ?? [])]);
  };
  return (
    <>
      <ul class="changed-hosts">
        {hosts.map(({ host, at, fault: hostFault }) => (
          <li key={host}>
            <a href={`/hosts/${host}`}>{host}</a> <span class="quiet">{momentOf(at)}</span>{' '}
            {hostFault && made.count > 1 && <span class="is-failed">{hostFault.message}</span>}
          </li>
        ))}
      </ul>
      {fault && <ErrorBox fault={fault} />}
      {hosts.length < made.count && (
        <button type="button" disabled={isBusy} onClick={load}>
          Show more of {made.count.toLocaleString('en')} hosts
        </button>
      )}
    </>
  );
}
