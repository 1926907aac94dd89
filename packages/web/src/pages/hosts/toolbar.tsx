import type { Fault } from '@rolecall/protocol';
import { useState } from 'preact/hooks';
import { useApiQuery } from '../../link/use.ts';
import { ErrorBox } from '../../parts/error-box.tsx';
import { ColumnPicker } from './column-picker.tsx';
import type { Search } from './search.ts';
import { SearchForm } from './search-form.tsx';
import type { ColumnChoice } from './use-column-choice.ts';

interface Props {
  readonly search: Search;
  readonly seek: (search: Search) => void;
  readonly choice: ColumnChoice;
  readonly choose: (choice: ColumnChoice) => void;
  /** The error from listing the hosts. */
  readonly fault: Fault | undefined;
}

/** The search box and the column picker. */
export function Toolbar({ search, seek, choice, choose, fault }: Props) {
  const paths = useApiQuery('facts.paths', {}).data?.paths ?? [];
  const [isPicking, setPicking] = useState(false);
  return (
    <>
      <search class="fields">
        <SearchForm
          search={search}
          seek={seek}
          paths={paths}
          errorId={fault && search.where ? 'search-error' : undefined}
        />
        <button type="button" aria-expanded={isPicking} onClick={() => setPicking(!isPicking)}>
          Columns <span aria-hidden="true">{isPicking ? '▴' : '▾'}</span>
        </button>
      </search>
      <div id="search-error">{fault && <ErrorBox fault={fault} />}</div>
      {isPicking && <ColumnPicker choice={choice} choose={choose} paths={paths} />}
    </>
  );
}
