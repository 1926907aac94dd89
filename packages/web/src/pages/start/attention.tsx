import type { Overview } from '@rolecall/protocol';
import { printable } from '@rolecall/protocol/printable';
import type { Problems } from '@rolecall/protocol/problems/find-problems';
import type { ComponentChildren } from 'preact';
import { Known } from '../../parts/known.tsx';
import { formatCount, pluralize } from '../../parts/text.ts';
import { allClearText, isAllClear } from './all-clear.ts';
import { Problem, Request, Running } from './entries.tsx';
import { useProblems } from './use-problems.ts';

/** Lists active runs, requests for approval, and the problems that `controller doctor` reports. */
export function Attention({ now }: { readonly now: Overview }) {
  const { runs, approvals, unchecked, hiddenSites = 0 } = now;
  const problems = useProblems(now);
  return (
    <>
      {problems.data && !problems.fault && isAllClear(now, problems.data) && <p class="calm">{allClearText(now)}</p>}
      {hiddenSites > 0 && (
        <p>
          This list omits the runs and drift of {pluralize(hiddenSites, 'site')} with hosts that you cannot access. See{' '}
          <a href="/hosts">your hosts</a> for their state.
        </p>
      )}
      <div class="now">
        <Section title="Running" all={runs} more="/runs?mode=all&outcome=running">
          {runs.first.map((open) => (
            <Running key={open.run.run} open={open} />
          ))}
        </Section>
        <Section title="Action required" all={{ count: approvals.length }} more="/sites">
          {approvals.map((approval) => (
            <Request key={approval.plan} approval={approval} />
          ))}
        </Section>
        <Known answer={problems}>{(found) => <ProblemLists {...found} />}</Known>
      </div>
      {unchecked.count > 0 && (
        <p class="quiet">
          Not checked for drift since the last apply:{' '}
          {unchecked.first.map(({ site }, at) => (
            <>
              {at > 0 && ', '}
              <a key={site} href={`/sites/${site}`}>
                {site}
              </a>
            </>
          ))}
          {unchecked.count > unchecked.first.length && ' and others'}
        </p>
      )}
    </>
  );
}

const ProblemLists = ({ findings, warnings, notes }: Problems) => (
  <>
    {Object.entries({ Problems: findings, Warnings: warnings }).map(([title, list]) => (
      <Section key={title} title={title} all={{ count: list.length }}>
        {list.map((finding) => (
          <Problem key={finding.what} finding={finding} />
        ))}
      </Section>
    ))}
    {notes.map((note) => (
      <p key={note} class="quiet">
        {printable(note)}
      </p>
    ))}
  </>
);

/** A dashboard section, hidden if it is empty. */
function Section({
  title,
  all: { count, first },
  more,
  children,
}: {
  readonly title: string;
  readonly all: { readonly count: number; readonly first?: readonly unknown[] };
  /** URL of the page with the full list. */
  readonly more?: string;
  readonly children: ComponentChildren;
}) {
  if (count === 0) return null;
  const rest = count - (first?.length ?? count);
  return (
    <section aria-label={title}>
      <h3>
        {title} {more === undefined ? formatCount(count) : <a href={more}>{formatCount(count)}</a>}
      </h3>
      <ul>
        {children}
        {rest > 0 && more !== undefined && (
          <li>
            <a data-row href={more}>
              {rest.toLocaleString('en')} more
            </a>
          </li>
        )}
      </ul>
    </section>
  );
}
