import type { HostChange, HostName } from '@rolecall/protocol';
import { changedParts } from '@rolecall/protocol/fact-text';
import { useApiQuery } from '../../link/use.ts';
import { Known } from '../../parts/known.tsx';
import { Moment } from '../../parts/moment.tsx';
import { valueText } from './value-text.ts';

const MAX_CHANGES = 100;

/** Shows the history of one fact on a host, newest first. */
export function FactHistory({
  host,
  path,
  close,
}: {
  readonly host: HostName;
  readonly path: string;
  readonly close: () => void;
}) {
  const history = useApiQuery('facts.history', { host, path, since: 0, most: MAX_CHANGES });
  return (
    <section class="box" aria-labelledby="history">
      <h3 id="history">
        History of <span class="mono">{path}</span>{' '}
        <button type="button" class="plain" onClick={close}>
          Close
        </button>
      </h3>
      <Known answer={history}>
        {({ known, changes, more }) => (
          <>
            <ul>
              {changes.map((change, at) => (
                <li key={at}>
                  <Moment at={change.at} /> <ChangedFact change={change} />
                </li>
              ))}
            </ul>
            <p class="quiet">
              {changes.length === 0 ? 'No changes' : more ? 'Older changes are not shown' : 'Showing all changes'}
              {known > 0 && !more && (
                <>
                  {' since '}
                  <Moment at={known} />
                </>
              )}
              .
            </p>
          </>
        )}
      </Known>
    </section>
  );
}

/** Renders a changed value. For a list element, shows only the fields that differ. */
export const ChangedFact = ({ change }: { readonly change: HostChange }) => (
  <>
    {changedParts(change).map(({ path, from, to }) => (
      <span key={path} class="changed-fact">
        <span class="mono">{path}</span>{' '}
        {from === undefined ? 'now has' : to === undefined ? 'no longer has' : 'changed from'}{' '}
        {from !== undefined && <del>{valueText(from, path)}</del>}
        {from !== undefined && to !== undefined && ' to '}
        {to !== undefined && <ins>{valueText(to, path)}</ins>}
      </span>
    ))}
  </>
);
