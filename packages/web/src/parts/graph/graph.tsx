import { useEffect, useId, useRef, useState } from 'preact/hooks';
import { toneOf } from '../status-label.tsx';
import type { Layout } from './layout.ts';
import { type Cell, countByStatus, type GraphUse } from './shape.ts';

/** Symbols that convey status without relying on colour. */
const MARKS: Readonly<Record<string, string>> = {
  failed: '✗',
  away: '–',
  running: '▸',
  waiting: '○',
  changed: '±',
  ok: '✓',
};
const TONES = Object.keys(MARKS);
/** Sort rank of a status, worst first. */
const rankOf = (word: string): number => TONES.indexOf(toneOf(word));
/** The available width is rounded down to a multiple of this, so that a scrollbar does not trigger a new layout. */
const STEP = 40;

/**
 * Draws a box per use with its members, and arrows from dependencies to dependents. The layout depends only on names,
 * so it stays stable while statuses change.
 */
export function Graph({ uses }: { readonly uses: readonly GraphUse[] }) {
  const [availableWidth, frame] = useAvailableWidth();
  const key = JSON.stringify([availableWidth, uses.map(({ use, after, cells }) => [use, after, namesIn(cells)])]);
  const layout = useLayout(uses, availableWidth, key);
  const id = useId();
  return (
    <div class="graph" ref={frame}>
      <a class="skip" href={`#${id}-end`}>
        Skip the graph
      </a>
      {layout === undefined ? (
        <p class="quiet">Drawing…</p>
      ) : (
        <div class="graph-ground" style={pixels(layout)}>
          <Arrows layout={layout} id={id} />
          {uses.map((node) => {
            const place = layout.boxes.get(node.use);
            return place && <Box key={node.use} one={node} place={place} />;
          })}
        </div>
      )}
      <details id={`${id}-end`} tabIndex={-1}>
        <summary>As text</summary>
        <ul>
          {uses.map((node) => (
            <li key={node.use}>{describeUse(node)}</li>
          ))}
        </ul>
      </details>
    </div>
  );
}

/** Converts numeric properties to CSS pixel values. */
const pixels = (sizes: object): Readonly<Record<string, string>> =>
  Object.fromEntries(
    Object.entries(sizes).flatMap(([name, size]) => (typeof size === 'number' ? [[name, `${size}px`]] : [])),
  );

/** Returns what determines a box's size: the member names, or just their count if there are very many. */
const namesIn = (cells: readonly Cell[]): unknown =>
  cells.length > 1_000 ? cells.length : cells.map(({ name }) => name);

function describeUse({ use, after, cells }: GraphUse): string {
  const counts = countByStatus(cells, rankOf).map(([word, count]) => `${count} ${word}`);
  return `${use}: ${counts.join(', ')}${after.length === 0 ? '' : `; comes after ${after.join(', ')}`}`;
}

/** Returns the available width and the ref of the element to measure. */
function useAvailableWidth() {
  const frame = useRef<HTMLDivElement>(null);
  const [availableWidth, setAvailableWidth] = useState(0);
  useEffect(() => {
    if (frame.current === null) return;
    const observer = new ResizeObserver(([entry]) => {
      const width = entry?.contentRect.width ?? 0;
      setAvailableWidth(Math.max(240, Math.floor(width / STEP) * STEP));
    });
    observer.observe(frame.current);
    return () => observer.disconnect();
  }, []);
  return [availableWidth, frame] as const;
}

/** Computes the layout lazily, keeping the previous one until the new one is ready. */
function useLayout(uses: readonly GraphUse[], availableWidth: number, key: string): Layout | undefined {
  const [layout, setLayout] = useState<Layout>();
  useEffect(() => {
    if (availableWidth === 0) return;
    let isCancelled = false;
    import('./layout.ts').then(({ layOut }) => {
      if (!isCancelled) setLayout(layOut(uses, availableWidth));
    });
    return () => {
      isCancelled = true;
    };
  }, [key]);
  return layout;
}

function Arrows({ layout: { width, height, arrows }, id }: { readonly layout: Layout; readonly id: string }) {
  return (
    <svg width={width} height={height} aria-hidden="true">
      <marker id={`${id}-head`} viewBox="0 0 8 8" refX="7" refY="4" markerWidth="8" markerHeight="8" orient="auto">
        <path d="M0 0 8 4 0 8z" />
      </marker>
      {arrows.map(({ from, to, points }) => (
        <path key={`${from} ${to}`} class="graph-arrow" d={curveOf(points)} marker-end={`url(#${id}-head)`} />
      ))}
    </svg>
  );
}

/** Builds an SVG path through the midpoints between points, which rounds the corners. */
function curveOf(points: Layout['arrows'][number]['points']): string {
  const [first, ...others] = points;
  const last = others.pop();
  if (first === undefined || last === undefined) return '';
  const bends = others.map((point, i) => {
    const next = others[i + 1] ?? last;
    return `Q${point.x} ${point.y} ${(point.x + next.x) / 2} ${(point.y + next.y) / 2}`;
  });
  return `M${first.x} ${first.y}${bends.join('')}L${last.x} ${last.y}`;
}

function Box({
  one: { use, after, cells },
  place: { x, y, shape },
}: {
  readonly one: GraphUse;
  readonly place: Layout['boxes'] extends ReadonlyMap<string, infer P> ? P : never;
}) {
  const { form, columns, width, height } = shape;
  const label = after.length === 0 ? use : `${use}, comes after ${after.join(', ')}`;
  return (
    <section class={`graph-box is-${form}`} aria-label={label} style={pixels({ left: x, top: y, width, height })}>
      <h3 title={use}>{use}</h3>
      {form !== 'told' && <Counts cells={cells} />}
      {form !== 'counted' && (
        <ul style={{ gridTemplateColumns: `repeat(${columns}, minmax(0, 1fr))` }}>
          {cells.map((cell) => (
            <li key={cell.name}>
              <Member cell={cell} isTold={form === 'told'} />
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}

function Counts({ cells }: { readonly cells: readonly Cell[] }) {
  return (
    <p class="graph-counts">
      {countByStatus(cells, rankOf).map(([word, count]) => (
        <span key={word} class={`is-${toneOf(word)}`}>
          {MARKS[toneOf(word)]} {count} {word}
        </span>
      ))}
    </p>
  );
}

function Member({ cell: { name, word, href, title }, isTold }: { readonly cell: Cell; readonly isTold: boolean }) {
  const tone = toneOf(word);
  const inside = (
    <>
      <span class={`is-${tone}`} data-mark={MARKS[tone]} />
      <span class="graph-name">{name}</span> {isTold && <span class={`is-${tone}`}>{word}</span>}
    </>
  );
  const labels = { title: title ?? `${name}: ${word}`, 'aria-label': `${name}: ${word}` };
  return href === undefined ? (
    <span class="graph-cell" role="img" {...labels}>
      {inside}
    </span>
  ) : (
    <a class="graph-cell" href={href} {...labels}>
      {inside}
    </a>
  );
}
