import type { Overview } from '@rolecall/protocol';
import type { ComponentChildren } from 'preact';
import { useAnswer } from '../../link/use.ts';
import { Known } from '../../parts/known.tsx';
import { Page } from '../../parts/page.tsx';
import { calmText, needsNobody } from './calm.ts';
import { AwayHost, EndingOne, Failed, KeptLock, Request, Running, Site } from './entries.tsx';

/** What runs, what waits for somebody, and what does so soon. */
export default function StartPage() {
  const overview = useAnswer('overview', {}, 3_000);
  return (
    <Page title="Now">
      <Known answer={overview}>{(now) => <Everything now={now} />}</Known>
      <p class="lately">
        <a href="/changes?since=yesterday">What changed since yesterday</a>{' '}
        <a href="/changes?since=week&only=corrections">What was put back in the last 7 days</a>
      </p>
    </Page>
  );
}

function Everything({ now }: { readonly now: Overview }) {
  const { runs, approvals, locks, failed, drifted, away, ending, unchecked, fullDisks } = now;
  return (
    <>
      {needsNobody(now) && <p class="calm">{calmText(now)}</p>}
      {fullDisks?.controller && <p role="alert">The controller's disk is full. Runs cannot continue.</p>}
      <div class="now">
        <Part title="Disk full" all={fullDisks?.hosts ?? { count: 0 }} more="/hosts">
          {fullDisks?.hosts.first.map((host) => (
            <li key={host}>
              <a data-row href={`/hosts/${host}`}>
                {host}
              </a>
            </li>
          ))}
        </Part>
        <Part title="Running" all={runs} more="/runs?outcome=running">
          {runs.first.map((one) => (
            <Running key={one.run.run} open={one} />
          ))}
        </Part>
        <Part title="Waiting for somebody" all={{ count: approvals.length + locks.count }} more="/sites">
          {approvals.map((one) => (
            <Request key={one.plan} approval={one} />
          ))}
          {locks.first.map((one) => (
            <KeptLock key={one.name} lock={one} />
          ))}
        </Part>
        <Part title="Failed" all={failed} more="/runs?outcome=failed">
          {failed.first.map((one) => (
            <Failed key={one.run} run={one} />
          ))}
        </Part>
        <Part title="Drifted" all={drifted} more="/sites">
          {drifted.first.map((one) => (
            <Site key={one.site} row={one} />
          ))}
        </Part>
        <Part title="Away" all={away} more="/hosts?where=linked%20%3D%20false">
          {away.first.map((one) => (
            <AwayHost key={one.host} {...one} />
          ))}
        </Part>
        <Part title="Ends soon" all={ending} more="/hosts">
          {ending.first.map((one) => (
            <EndingOne key={JSON.stringify(one)} ending={one} />
          ))}
        </Part>
      </div>
      {unchecked.count > 0 && (
        <p class="quiet">
          Not checked for drift since they were applied:{' '}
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

/** Nothing where there is nothing of it. */
function Part({
  title,
  all: { count, first },
  more,
  children,
}: {
  readonly title: string;
  readonly all: { readonly count: number; readonly first?: readonly unknown[] };
  /** The page that lists the rest. */
  readonly more: string;
  readonly children: ComponentChildren;
}) {
  if (count === 0) return null;
  const rest = count - (first?.length ?? count);
  return (
    <section aria-label={title}>
      <h2>
        {title} <span class="quiet">{count.toLocaleString('en')}</span>
      </h2>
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
