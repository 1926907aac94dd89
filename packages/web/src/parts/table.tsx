import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { formatCount } from './text.ts';

const PAGE_SIZE = 50;

interface Props<Row> {
  readonly rows: readonly Row[];
  /** Cell renderers by column title. */
  readonly columns: Readonly<Record<string, (row: Row) => ComponentChildren>>;
  readonly empty?: string;
  /** Needed if cells have state, which must not move to another row. */
  readonly keyOf?: (row: Row) => string;
}

/** A table that shows long lists page by page, and labelled blocks on phones. */
export function Table<Row>({ rows, columns, empty = 'None.', keyOf }: Props<Row>) {
  const [shown, setShown] = useState(PAGE_SIZE);
  if (rows.length === 0) return <p class="quiet">{empty}</p>;
  return (
    <>
      <table class="stacks labelled">
        <thead>
          <tr>
            {Object.keys(columns).map((title) => (
              <th key={title}>{title}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.slice(0, shown).map((row, index) => (
            <tr key={keyOf?.(row) ?? index}>
              {Object.entries(columns).map(([title, cell]) => (
                <td key={title} data-title={title}>
                  {cell(row)}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {rows.length > shown && (
        <p class="quiet">
          Showing {formatCount(shown)} of {formatCount(rows.length)}.{' '}
          <button type="button" onClick={() => setShown(shown * 4)}>
            Show more
          </button>
        </p>
      )}
    </>
  );
}
