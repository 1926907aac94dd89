import type { Input, RunId, RunRow } from '@rolecall/protocol';
import { RUN_KINDS } from '@rolecall/protocol/run-kind';
import { useLocation } from 'preact-iso/router';
import { useApiQuery } from '../../link/use.ts';
import { Ago } from '../../parts/ago.tsx';
import { Known } from '../../parts/known.tsx';
import { momentIn } from '../../parts/moments.ts';
import { Page } from '../../parts/page.tsx';
import { StatusLabel } from '../../parts/status-label.tsx';
import { durationOf } from '../../parts/time.ts';
import { useDraft } from '../../parts/use-draft.ts';
import { useSearchParam } from '../../shell/search-param.ts';

const PAGE = 50;
const OUTCOMES = ['running', 'ok', 'changed', 'failed', 'unreachable', 'cancelled'] as const;

/** Lists runs, newest first, filtered by the URL parameters. */
export default function RunsPage() {
  const [before] = useSearchParam('before');
  const filter = Object.fromEntries(
    (['site', 'kind', 'outcome', 'operator'] as const).flatMap((name) => {
      const [value] = useSearchParam(name);
      return value === '' ? [] : [[name, value]];
    }),
  ) as Omit<Input<'runs.list'>, 'limit'>;
  // Each apply has a plan, so plans would fill half of the list. A kind already implies its mode.
  const [mode, setMode] = useSearchParam('mode', filter.kind === undefined ? 'apply' : 'all');
  const [[since], [until]] = [useSearchParam('since'), useSearchParam('until')];
  const period = { since: momentIn(since), until: momentIn(until) };
  const input = {
    limit: PAGE,
    ...period,
    ...filter,
    ...(mode !== 'all' && { mode: mode as RunRow['mode'] }),
    ...(before === '' ? {} : { before: before as RunId }),
  };
  // Older pages do not change, so only the first is polled.
  const runs = useApiQuery('runs.list', input, before === '' ? 2_000 : undefined);
  const names = (field: 'site' | 'operator') => [...new Set(runs.data?.map((row) => row[field]))];
  return (
    <Page title="Runs">
      <search class="fields">
        <TextFilter name="site" label="Site" known={names('site')} />
        <select aria-label="mode" value={mode} onChange={({ currentTarget }) => setMode(currentTarget.value)}>
          <option value="apply">Without plans</option>
          <option value="plan">Only plans</option>
          <option value="all">Plans and applies</option>
        </select>
        <SelectFilter name="kind" label="Any kind" from={RUN_KINDS} />
        <SelectFilter name="outcome" label="Any outcome" from={OUTCOMES} />
        <TextFilter name="operator" label="By" known={names('operator')} />
      </search>
      {(since || until) && (
        <p>
          <span class="tag">{`Started from ${since} until ${until}`.replaceAll('T', ' ')}</span>{' '}
          <a href="/runs">Show all runs</a>
        </p>
      )}
      <Known answer={runs}>{(rows) => <Rows rows={rows} />}</Known>
      {mode === 'apply' && (
        <p class="quiet">
          Plans and drift checks are hidden.{' '}
          <button type="button" class="plain" onClick={() => setMode('all')}>
            Show them
          </button>
        </p>
      )}
    </Page>
  );
}

function TextFilter({
  name,
  label,
  known,
}: {
  readonly name: string;
  readonly label: string;
  readonly known: readonly string[];
}) {
  const [value, set] = useSearchParam(name);
  const draft = useDraft(value);
  return (
    <>
      <input
        type="search"
        aria-label={label}
        placeholder={label}
        list={`${name}-known`}
        data-search={name === 'site' ? true : undefined}
        {...draft}
        onChange={({ currentTarget }) => set(currentTarget.value.trim())}
      />
      <datalist id={`${name}-known`}>
        {known.map((suggestion) => (
          <option key={suggestion} value={suggestion} />
        ))}
      </datalist>
    </>
  );
}

function SelectFilter({
  name,
  label,
  from,
}: {
  readonly name: string;
  readonly label: string;
  readonly from: readonly string[];
}) {
  const [value, set] = useSearchParam(name);
  return (
    <select aria-label={name} value={value} onChange={({ currentTarget }) => set(currentTarget.value)}>
      <option value="">{label}</option>
      {from.map((choice) => (
        <option key={choice} value={choice}>
          {choice}
        </option>
      ))}
    </select>
  );
}

function Rows({ rows }: { readonly rows: readonly RunRow[] }) {
  const { url } = useLocation();
  const linkTo = (before: string | undefined): string => {
    const next = new URL(url, location.origin);
    if (before === undefined) next.searchParams.delete('before');
    else next.searchParams.set('before', before);
    return `${next.pathname}${next.search}`;
  };
  const last = rows.length === PAGE ? rows.at(-1)?.run : undefined;
  return (
    <>
      {rows.length === 0 && <p class="quiet">No matching runs.</p>}
      {rows.length > 0 && (
        <table class="stacks">
          <thead>
            <tr>
              <th>Run</th>
              <th>State</th>
              <th>Site</th>
              <th>Operator</th>
              <th>Started</th>
              <th>Duration</th>
            </tr>
          </thead>
          <tbody>
            {rows.map((row) => (
              <RunListRow key={row.run} row={row} />
            ))}
          </tbody>
        </table>
      )}
      <nav class="fields" aria-label="Pagination">
        {new URL(url, location.origin).searchParams.has('before') && <a href={linkTo(undefined)}>Newest</a>}
        {last && <a href={linkTo(last)}>Older</a>}
      </nav>
    </>
  );
}

function RunListRow({
  row: { run, mode, kind, site, operator, started, finished, outcome },
}: {
  readonly row: RunRow;
}) {
  // A plan never changes anything.
  const word = mode === 'plan' && outcome === 'changed' ? 'would change' : (outcome ?? 'running');
  return (
    <tr>
      <td>
        <a data-row href={`/runs/${run}`}>
          {run}
        </a>{' '}
        <span class="quiet">{kind}</span>
      </td>
      <td>
        <StatusLabel word={word} />
      </td>
      <td>{site}</td>
      <td>{operator}</td>
      <td>
        <Ago at={started} />
      </td>
      <td>{finished !== null && durationOf(finished - started)}</td>
    </tr>
  );
}
