import type { Overview } from '@rolecall/protocol';
import type { ComponentChildren } from 'preact';
import { pluralize } from '../../parts/text.ts';
import { allClearText, isAllClear } from './all-clear.ts';
import { ExpiringEntry, Failed, KeptLock, OfflineHostEntry, Request, Running, Site } from './entries.tsx';

/** Lists active runs, and everything that needs attention now or soon. */
export function Attention({ now }: { readonly now: Overview }) {
  const { runs, approvals, locks, failed, drifted, away, ending, unchecked, fullDisks, hiddenSites = 0 } = now;
  return (
    <>
      {isAllClear(now) && <p class="calm">{allClearText(now)}</p>}
      {hiddenSites > 0 && (
        <p>
          This list omits the runs and drift of {pluralize(hiddenSites, 'site')} with hosts that you cannot access. See{' '}
          <a href="/hosts">your hosts</a> for their state.
        </p>
      )}
      {fullDisks?.controller && <p role="alert">The controller's disk is full. Runs cannot continue.</p>}
      <div class="now">
        <Section title="Disk full" all={fullDisks?.hosts ?? { count: 0 }} more="/hosts">
          {fullDisks?.hosts.first.map((host) => (
            <li key={host}>
              <a data-row href={`/hosts/${host}`}>
                {host}
              </a>
            </li>
          ))}
        </Section>
        <Section title="Running" all={runs} more="/runs?mode=all&outcome=running">
          {runs.first.map((open) => (
            <Running key={open.run.run} open={open} />
          ))}
        </Section>
        <Section title="Action required" all={{ count: approvals.length + locks.count }} more="/sites">
          {approvals.map((approval) => (
            <Request key={approval.plan} approval={approval} />
          ))}
          {locks.first.map((lock) => (
            <KeptLock key={lock.name} lock={lock} />
          ))}
        </Section>
        <Section title="Failed" all={failed} more="/runs?mode=all&outcome=failed">
          {failed.first.map((run) => (
            <Failed key={run.run} run={run} />
          ))}
        </Section>
        <Section title="Drifted" all={drifted} more="/sites">
          {drifted.first.map((row) => (
            <Site key={row.site} row={row} />
          ))}
        </Section>
        <Section title="Offline" all={away} more="/hosts?state=offline">
          {away.first.map((offline) => (
            <OfflineHostEntry key={offline.host} {...offline} />
          ))}
        </Section>
        <Section title="Expiring soon" all={ending} more="/hosts">
          {ending.first.map((expiring) => (
            <ExpiringEntry key={JSON.stringify(expiring)} ending={expiring} />
          ))}
        </Section>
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
  readonly more: string;
  readonly children: ComponentChildren;
}) {
  if (count === 0) return null;
  const rest = count - (first?.length ?? count);
  return (
    <section aria-label={title}>
      <h3>
        {title} <a href={more}>{count.toLocaleString('en')}</a>
      </h3>
      <ul>
        {children}
        {rest > 0 && (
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
