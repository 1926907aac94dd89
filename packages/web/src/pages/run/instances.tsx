import type { InstanceId } from '@rolecall/protocol';
import { titleOf } from '@rolecall/protocol/id-parts';
import type { RunView } from '@rolecall/protocol/run-view';
import { useMemo } from 'preact/hooks';
import { StatusLabel } from '../../parts/status-label.tsx';
import { durationOf } from '../../parts/time.ts';
import { useSearchParam } from '../../shell/search-param.ts';
import { chainOf } from './chain.ts';
import { type Row, rowsOf } from './rows.ts';
import { Sentence } from './sentence.tsx';
import type { Waits } from './status.ts';

const MAX_ROWS = 100;
const MAX_NAMES = 200;

interface Props {
  readonly view: RunView;
  readonly waits: Waits;
  readonly now: number;
  readonly linkTo: (instance: InstanceId) => string;
}

/**
 * Lists a run's instances with their state and wait reason, grouping identical ones. `drawn` holds the memo
 * dependencies for the rows.
 */
export function Instances({ drawn, ...shown }: Props & { readonly drawn: readonly unknown[] }) {
  const [find, setFind] = useSearchParam('find');
  const rows = useMemo(() => rowsOf(shown.view, shown.waits, find), [...drawn, find]);
  return (
    <section aria-labelledby="instances">
      <h2 id="instances">Instances</h2>
      <div class="fields">
        <input
          type="search"
          data-search
          aria-label="Filter by role use or host"
          placeholder="Filter by role use or host"
          value={find}
          onInput={({ currentTarget }) => setFind(currentTarget.value)}
        />
      </div>
      {rows.length === 0 && <p class="quiet">{find === '' ? 'No instances yet.' : 'No matching instances.'}</p>}
      {rows.length > 0 && (
        <table class="stacks">
          <thead>
            <tr>
              <th>State</th>
              <th>Instances</th>
              <th>Details</th>
              <th>Since</th>
            </tr>
          </thead>
          <tbody>
            {rows.slice(0, MAX_ROWS).map((row) => (
              <InstanceRow key={`${row.word} ${row.about}`} row={row} {...shown} />
            ))}
          </tbody>
        </table>
      )}
      {rows.length > MAX_ROWS && (
        <p class="quiet">{rows.length - MAX_ROWS} more rows. Use the filter above to narrow the list.</p>
      )}
    </section>
  );
}

function InstanceRow({ row, view, waits, now, linkTo }: Props & { readonly row: Row }) {
  const { word, about, names, instances, since } = row;
  const [first] = instances;
  if (first === undefined) return null;
  return (
    <tr>
      <td>
        <StatusLabel word={word} />
      </td>
      <td class="instance-names">
        {instances.length === 1 ? (
          <a data-row href={linkTo(first)}>
            {names}
          </a>
        ) : (
          <Names row={row} linkTo={linkTo} />
        )}
      </td>
      <td>{word === 'waiting' ? <Sentence pieces={chainOf(view, first, waits, now)} linkTo={linkTo} /> : about}</td>
      <td class="quiet nowrap">
        {since !== undefined && view.created?.mode === 'apply' && durationOf(Math.max(0, now - since))}
      </td>
    </tr>
  );
}

function Names({ row: { names, instances }, linkTo }: { readonly row: Row } & Pick<Props, 'linkTo'>) {
  return (
    <details>
      <summary data-row>
        {names} <span class="quiet">({instances.length})</span>
      </summary>
      <ul class="names">
        {instances.slice(0, MAX_NAMES).map((instance) => (
          <li key={instance}>
            <a href={linkTo(instance)}>{titleOf(instance)}</a>
          </li>
        ))}
      </ul>
      {instances.length > MAX_NAMES && (
        <p class="quiet">{instances.length - MAX_NAMES} more. Filter by name to find them.</p>
      )}
    </details>
  );
}
