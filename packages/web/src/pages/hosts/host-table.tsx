import type { HostWithValues, LiveAnswer } from '@rolecall/protocol';
import { isUnknown } from '@rolecall/protocol/fact-text';
import type { ComponentChildren } from 'preact';
import { useCallback, useLayoutEffect, useRef } from 'preact/hooks';
import { Ago } from '../../parts/ago.tsx';
import { useVirtual } from '../../parts/use-virtual.ts';
import { valueText } from '../host/value-text.ts';
import { CertificateEnd } from './certificate-expiry.tsx';
import { type Column, labelsText } from './columns.ts';
import { HostState } from './host-state.tsx';
import { answerText } from './live-question.ts';

/** Estimated row height in pixels, used until a row is measured. */
const ROW_HEIGHT = 33;
/** Width in pixels of the column for a live query's results. */
export const ANSWER_WIDTH = 280;

interface Props {
  readonly hosts: readonly HostWithValues[];
  readonly columns: readonly Column[];
  readonly sort: string;
  readonly sortBy: (sort: string) => void;
  /** Results of a live query, shown in an extra column. */
  readonly answers: ReadonlyMap<string, LiveAnswer> | undefined;
}

/** Scroll position by query string, restored when the user navigates back. */
const scrollPositions = new Map<string, number>();

/** Virtualised table of hosts. Only visible rows are rendered. */
export function HostTable({ hosts, columns, sort, sortBy, answers }: Props) {
  const scroller = useRef<HTMLDivElement>(null);
  const nameAt = useCallback((at: number) => hosts[at]?.name ?? '', [hosts]);
  const { rows, above, below, measure } = useVirtual(hosts.length, nameAt, scroller, ROW_HEIGHT);
  const pendingScroll = useRef(scrollPositions.get(location.search) ?? 0);
  // Restore the scroll position once enough rows have loaded, unless the user scrolls first.
  useLayoutEffect(() => {
    const box = scroller.current;
    if (box !== null && pendingScroll.current > 0 && box.scrollHeight - box.clientHeight >= pendingScroll.current)
      box.scrollTop = pendingScroll.current;
  });
  const width = columns.reduce((sum, column) => sum + column.width, answers ? ANSWER_WIDTH : 0);
  return (
    <div
      class="scroller"
      ref={scroller}
      onScroll={({ currentTarget }) => {
        pendingScroll.current = 0;
        scrollPositions.set(location.search, currentTarget.scrollTop);
      }}
    >
      <table class="hosts stacks" aria-rowcount={hosts.length + 1} style={{ '--width': `${width}px` }}>
        <thead>
          <tr aria-rowindex={1}>
            {columns.map((column) => (
              <Heading key={column.key} column={column} sort={sort} sortBy={sortBy} />
            ))}
            {answers && <th style={{ width: `${ANSWER_WIDTH}px` }}>Result</th>}
          </tr>
        </thead>
        <tbody>
          <Gap height={above} />
          {rows.map(({ index, key }) => {
            const host = hosts[index];
            return (
              host && (
                <tr key={key} data-index={index} ref={measure} aria-rowindex={index + 2}>
                  {columns.map((column) => (
                    <Cell key={column.key} column={column} host={host} />
                  ))}
                  {answers && <AnswerCell answer={answers.get(host.name)} />}
                </tr>
              )
            );
          })}
          <Gap height={below} />
        </tbody>
      </table>
    </div>
  );
}

/** Spacer for rows that are not rendered. */
const Gap = ({ height }: { readonly height: number }) => (
  // biome-ignore lint/a11y/noAriaHiddenOnFocusable: a row is not focusable
  <tr class="gap" aria-hidden="true" style={{ height: `${height}px` }} />
);

function Heading({
  column: { key, title, width },
  sort,
  sortBy,
}: { readonly column: Column } & Pick<Props, 'sort' | 'sortBy'>) {
  const [isAscending, isDescending] = [sort === key, sort === `-${key}`];
  return (
    <th
      data-column={key}
      style={{ width: `${width}px` }}
      aria-sort={isAscending ? 'ascending' : isDescending ? 'descending' : 'none'}
    >
      <button
        type="button"
        class="plain"
        title={`Sort by ${title}`}
        onClick={() => sortBy(isAscending ? `-${key}` : key)}
      >
        {title}
        <span aria-hidden="true">{isAscending ? ' ↑' : isDescending ? ' ↓' : ''}</span>
      </button>
    </th>
  );
}

/** A text cell. The tooltip has the full text in case it is truncated. */
const TextCell = ({ title, text }: { readonly title: string; readonly text: string }) => (
  <td title={text} data-title={title}>
    {text}
  </td>
);

const AnswerCell = ({ answer }: { readonly answer: LiveAnswer | undefined }) => (
  <TextCell title="Result" text={answer === undefined ? '' : answerText(answer)} />
);

function Cell({ column, host }: { readonly column: Column; readonly host: HostWithValues }) {
  const { key, title, path } = column;
  if (path !== undefined) {
    const value = column.valueOf(host);
    const text = valueText(value, path);
    return (
      <td
        data-column={key}
        data-title={title}
        title={column.isTotal ? valueText(host.values[path] ?? value, path) : text}
      >
        {isUnknown(value) ? UNKNOWN : value === null ? <span class="quiet">–</span> : text}
      </td>
    );
  }
  const renderCell = CELL_RENDERERS[key];
  if (renderCell !== undefined) return <td data-title={title}>{renderCell(host)}</td>;
  if (key === 'labels') return <TextCell title={title} text={labelsText(host.labels)} />;
  return host.os ? <TextCell title={title} text={shortSystem(host.os)} /> : <td data-title={title}>{UNKNOWN}</td>;
}

/** Leaves room for the version. */
const shortSystem = (name: string): string =>
  name.replace(' GNU/Linux', '').replace('Red Hat Enterprise Linux', 'RHEL');

const UNKNOWN = <i class="quiet">unknown</i>;

const CELL_RENDERERS: Readonly<Record<string, (host: HostWithValues) => ComponentChildren>> = {
  name: ({ name }) => (
    <a data-row href={`/hosts/${encodeURIComponent(name)}`} title={name}>
      {name}
    </a>
  ),
  state: (host) => <HostState host={host} />,
  agent: ({ agent, behind }) => (
    <>
      {agent ?? ''}{' '}
      {behind && (
        <span class="is-changed" title="Not the same release as the controller">
          differs
        </span>
      )}
    </>
  ),
  seen: ({ linked, lastSeen }) => (linked ? 'now' : lastSeen === null ? 'never' : <Ago at={lastSeen} />),
  certificate: ({ certificateEnd }) => <CertificateEnd at={certificateEnd} />,
};
