import type { HostGroup } from '@rolecall/protocol';
import { printable } from '@rolecall/protocol/printable';
import { useMemo, useState } from 'preact/hooks';
import { useApiQuery } from '../../link/use.ts';
import { formatCount, urlOf } from '../../parts/text.ts';
import { HEALTH_LABELS, HEALTH_STATES, hostsIn } from '../hosts/health.ts';

const MIN_COLUMNS = 10;

export function GroupBy({ by, setBy }: { readonly by: string; readonly setBy: (path: string) => void }) {
  const [typed, setTyped] = useState<string>();
  const paths = useApiQuery('facts.paths', typed === undefined ? undefined : {}).data?.paths ?? [];
  return (
    <label class="quiet">
      Group by{' '}
      <input
        type="search"
        list="map-paths"
        placeholder="A label or a fact"
        value={typed ?? by}
        onInput={({ currentTarget }) => setTyped(currentTarget.value)}
        onChange={({ currentTarget }) => setBy(currentTarget.value.trim())}
      />
      <datalist id="map-paths">
        {paths.map((path) => (
          <option key={path} value={path} />
        ))}
      </datalist>
    </label>
  );
}

/** Shows one cell for each host. All cells have the same size, so that groups can be compared. */
export function FleetMap({ groups, by }: { readonly groups: readonly HostGroup[]; readonly by: string }) {
  const largest = Math.max(0, ...groups.map((group) => hostsIn(group).length));
  const widths = Math.max(1, 3 / groups.length);
  const columns = Math.ceil(Math.max(MIN_COLUMNS * widths, Math.sqrt(largest * 2 * widths)));
  return (
    <div class="fleet-map">
      {groups.map((group) => {
        const listOf = (state?: string): string => urlOf('/hosts', { by, group: by && group.title, state });
        return (
          <div key={group.title}>
            <a href={listOf()}>
              <b>{printable(group.title)}</b> <span class="quiet">{formatCount(hostsIn(group).length)}</span>
            </a>
            <Cells group={group} columns={columns} />
            <div class="legend">
              {HEALTH_STATES.filter((state) => state in group.hosts).map((state) => (
                <a key={state} class={`swatch health-${state}`} href={listOf(state)}>
                  {formatCount(hostsIn(group, state).length)} {HEALTH_LABELS[state]}
                </a>
              ))}
            </div>
          </div>
        );
      })}
    </div>
  );
}

/** Draws one path for each state, because an element for each of 10,000 hosts would be slow. Keyboard users have the legend. */
function Cells({ group, columns }: { readonly group: HostGroup; readonly columns: number }) {
  const [pointed, setPointed] = useState(-1);
  const [hosts, paths] = useMemo(() => {
    let index = 0;
    const nextCell = (): string => `M${index % columns} ${Math.floor(index++ / columns)}h.84v.84h-.84z`;
    const drawn = HEALTH_STATES.map((state) => (
      <path key={state} class={`health-${state}`} d={hostsIn(group, state).map(nextCell).join('')} />
    ));
    return [hostsIn(group), drawn] as const;
  }, [group, columns]);
  const point = ({ currentTarget, clientX, clientY }: PointerEvent): void => {
    const { left, top, width } = (currentTarget as Element).getBoundingClientRect();
    const cellAt = (offset: number): number => Math.floor((offset * columns) / width);
    setPointed(cellAt(clientY - top) * columns + cellAt(clientX - left));
  };
  const host = hosts[pointed];
  return (
    <a
      class="cells"
      tabIndex={-1}
      href={host ? `/hosts/${host}` : '/hosts'}
      title={host}
      onPointerMove={point}
      onPointerDown={point}
    >
      <svg
        viewBox={`0 0 ${columns} ${Math.ceil(hosts.length / columns)}`}
        role="img"
        aria-label="One cell for each host"
      >
        {paths}
      </svg>
    </a>
  );
}
