import type { InstanceId } from '@rolecall/protocol';
import { effectsOf } from '@rolecall/protocol/change-effects';
import { foldNames } from '@rolecall/protocol/fold-names';
import type { RunView } from '@rolecall/protocol/run-view';
import { useMemo } from 'preact/hooks';
import { ChangeBox } from '../../parts/change/change-box.tsx';
import { ChangeList } from '../../parts/change/change-list.tsx';
import { type FoldRow, foldRows, isFoldRow } from '../../parts/change/fold-rows.ts';
import { formatCount } from '../../parts/text.ts';
import { changesIn, type RunChange } from './run-changes.ts';

const MAX_ROWS = 100;

type Row = RunChange | FoldRow<RunChange>;

/** Decides which rows stay if there are too many: failures, then removals and restarts. */
function urgencyOf(row: Row): number {
  if (isFoldRow(row)) return 0;
  if (row.outcome === 'failed') return 3;
  return effectsOf(row.change).some(({ does }) => does !== 'start') ? 2 : 1;
}

/** Returns a function that describes where changes happen. Most rows have the same hosts, and folding thousands is slow. */
function placeNamer(): (items: readonly RunChange[]) => string {
  const known = new Map<string, string>();
  return (items) => {
    const hosts = [...new Set(items.flatMap((item) => item.hosts))];
    const key = hosts.join();
    const names = known.get(key) ?? foldNames(hosts);
    known.set(key, names);
    return `${items[0]?.use} on ${names}`;
  };
}

interface Props {
  readonly view: RunView;
  /** The number of events in `view`, which is mutated in place. */
  readonly last: number;
  readonly linkTo: (instance: InstanceId) => string;
}

/** Lists a run's changes, each once for all of its hosts. */
export function ChangeSection({ view, last, linkTo }: Props) {
  const all = useMemo(() => foldRows(changesIn(view)), [last]);
  if (all.length === 0) return null;
  const rows = all.length > MAX_ROWS ? all.toSorted((a, b) => urgencyOf(b) - urgencyOf(a)).slice(0, MAX_ROWS) : all;
  const placeOf = placeNamer();
  const show = (item: RunChange) => (
    <ChangeBox
      key={item.id}
      change={item.change}
      outcome={item.outcome}
      beside={
        <span class="quiet place">
          {placeOf([item])}
          {!item.isUniform && ', differs by host'}
        </span>
      }
    >
      {!item.isUniform && (
        <p class="quiet">
          This is the change of <a href={linkTo(item.instance)}>{item.instance}</a>. Select another instance below to
          see its own.
        </p>
      )}
    </ChangeBox>
  );
  return (
    <section aria-labelledby="changes">
      <h2 id="changes">{view.created?.mode === 'plan' ? 'What would change' : 'What changed'}</h2>
      <ChangeList rows={rows} show={show} placeOf={placeOf} />
      {all.length > MAX_ROWS && (
        <p class="quiet">{formatCount(all.length - MAX_ROWS)} more. Select an instance below to see its changes.</p>
      )}
    </section>
  );
}
