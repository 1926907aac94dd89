import { printable } from '@rolecall/protocol/printable';
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { pluralize } from '../text.ts';
import { type FoldRow, isFoldRow, type Listed } from './fold-rows.ts';

interface Props<T> {
  /** Renders one change, with a key. */
  readonly show: (item: T, isFolded: boolean) => ComponentChildren;
  /** Describes where a fold's changes happen. */
  readonly placeOf?: ((items: readonly T[]) => string) | undefined;
}

/** Lists the result of `foldRows`. A fold expands to its changes. */
export function ChangeList<T extends Listed>({
  rows,
  show,
  placeOf,
}: Props<T> & { readonly rows: readonly (T | FoldRow<T>)[] }) {
  return (
    <div>
      {rows.map((row) =>
        isFoldRow(row) ? (
          <FoldBox key={`${row.items[0]?.use} ${row.title}`} fold={row} show={show} placeOf={placeOf} />
        ) : (
          show(row, false)
        ),
      )}
    </div>
  );
}

function FoldBox<T>({ fold: { action, title, items }, show, placeOf }: Props<T> & { readonly fold: FoldRow<T> }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <details class="change fold" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary data-row>
        <span class={`action is-${action}`}>{action}</span> <span>{printable(title)}</span>{' '}
        <span class="quiet">({pluralize(items.length, 'change')})</span>{' '}
        {placeOf && <span class="quiet place">{placeOf(items)}</span>}
      </summary>
      {isOpen && <div class="folded">{items.map((item) => show(item, true))}</div>}
    </details>
  );
}
