import type { Output, RunId } from '@rolecall/protocol';
import { useRoute } from 'preact-iso/router';
import { useMayCall } from '../../link/may-call.ts';
import { usePerson } from '../../link/person.ts';
import { useApiQuery } from '../../link/use.ts';
import { Ago } from '../../parts/ago.tsx';
import { Card } from '../../parts/card.tsx';
import { ErrorBox } from '../../parts/error-box.tsx';
import { Graph } from '../../parts/graph/graph.tsx';
import { Known } from '../../parts/known.tsx';
import { Page } from '../../parts/page.tsx';
import { StatusLabel } from '../../parts/status-label.tsx';
import { useApiAction } from '../../parts/use-api-action.ts';
import { useSearchParam } from '../../shell/search-param.ts';
import { CalendarPart } from './calendar-part.tsx';
import { DriftPart } from './drift-part.tsx';
import { graphOf } from './graph-of.ts';
import { HistoryPart } from './history-part.tsx';
import { PlanPart } from './plan-part.tsx';
import { RunSummaryLine, UnresolvedFailure } from './run-summary-line.tsx';
import { Drift, Requests } from './sites-page.tsx';
import { VersionsPart } from './versions-part.tsx';

type Site = Output<'sites.show'>;
type JobRow = Output<'jobs.list'>[number];
type LockRow = Output<'locks.list'>[number];

/** Site details: drift, the current plan and past runs. */
export default function SitePage() {
  const { name = '' } = useRoute().params;
  const site = useApiQuery('sites.show', { site: name }, 5_000);
  const approvals = useApiQuery('approvals.list', { site: name, open: true, limit: 20 }, 5_000);
  const [selectedPlan, selectPlan] = useSearchParam('plan');
  const act = useApiAction();
  const { access } = usePerson();
  const start = async (method: 'sites.check' | 'plans.again', input: never): Promise<void> => {
    const started = await act.call(method, input);
    if (started === undefined) return;
    selectPlan('');
    site.again();
  };
  const others = (approvals.data ?? []).filter(({ plan }) => plan !== selectedPlan);
  return (
    <Page title={name} beside={site.data?.drift && <Heading site={name} drift={site.data.drift} />}>
      {act.fault && <ErrorBox fault={act.fault} />}
      {site.data?.failed && <UnresolvedFailure run={site.data.failed} />}
      <Requests approvals={others} />
      <Known answer={site}>
        {(known) => {
          const plan = (selectedPlan || known.planned?.run) as RunId | undefined;
          const planned = plan !== undefined && (
            <PlanPart
              key={plan}
              plan={plan}
              isLatest={plan === known.planned?.run}
              again={() => start('plans.again', { plan } as never)}
            />
          );
          return (
            <>
              {selectedPlan !== '' && planned}
              <Deployed site={name} />
              <DriftPart
                site={known}
                isBusy={act.isBusy}
                check={access === 'view' ? undefined : () => start('sites.check', { site: name } as never)}
              />
              <Applied site={known} />
              {selectedPlan === '' && planned}
              <Runs site={known} />
            </>
          );
        }}
      </Known>
      <JobsAndLocks site={name} />
    </Page>
  );
}

const Heading = ({ site, drift }: { readonly site: string; readonly drift: NonNullable<Site['drift']> }) => (
  <>
    <Drift drift={drift} />
    {useMayCall('site.deploy') && (
      <div class="actions">
        <a class="button primary" href={`/sites/${site}/deploy`}>
          Deploy…
        </a>
      </div>
    )}
  </>
);

const HELD_WORK = {
  commit: 'A commit',
  repair: 'A drift repair',
  rotation: 'A rotation',
  automatic: 'An automatic change',
};

function Deployed({ site }: { readonly site: string }) {
  const deployed = useApiQuery('site.versions', { site }, 10_000);
  const held = (useApiQuery('sites.held', {}, 10_000).data ?? []).filter((work) => work.site === site);
  const latest = deployed.data?.versions[0]?.origin;
  return (
    <>
      <Card title="Deployed">
        {held.map(({ cause, why }) => (
          <p key={`${cause} ${why}`} class="notice">
            {HELD_WORK[cause]} is held: {why}
          </p>
        ))}
        <Known answer={deployed}>{(known) => <VersionsPart {...known} />}</Known>
      </Card>
      <HistoryPart site={site} />
      {latest && <CalendarPart site={site} run={latest.run} />}
    </>
  );
}

function Applied({ site: { uses } }: { readonly site: Site }) {
  if (uses.length === 0) return null;
  return (
    <section class="card" aria-labelledby="applied">
      <h2 id="applied">Last applied</h2>
      <Graph uses={graphOf(uses)} />
    </section>
  );
}

function Runs({ site: { site, runs } }: { readonly site: Site }) {
  return (
    <section class="card" aria-labelledby="runs">
      <h2 id="runs">Runs</h2>
      <table class="stacks">
        <tbody>
          {runs.map((run) => (
            <tr key={run.run}>
              <td>
                <a data-row href={`/runs/${run.run}`}>
                  {run.run}
                </a>
              </td>
              <td>{run.kind}</td>
              <td>
                <RunSummaryLine run={run} />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      <p>
        <a href={`/runs?site=${site}`}>All runs of {site}</a>
      </p>
    </section>
  );
}

/** Lists the site's jobs and locks, if any. */
function JobsAndLocks({ site }: { readonly site: string }) {
  const jobs = (useApiQuery('jobs.list', {}, 10_000).data ?? []).filter((job) => job.site === site);
  const locks = (useApiQuery('locks.list', {}, 10_000).data ?? []).filter((lock) => lock.site === site);
  return (
    <>
      {jobs.length > 0 && <Jobs jobs={jobs} />}
      {locks.length > 0 && <Locks locks={locks} />}
    </>
  );
}

/** Job states in which the outcome is unknown. */
const UNKNOWN: ReadonlySet<JobRow['state']> = new Set(['begun', 'interrupted']);

function Jobs({ jobs }: { readonly jobs: readonly JobRow[] }) {
  return (
    <section class="card" aria-labelledby="jobs">
      <h2 id="jobs">Jobs</h2>
      <table class="stacks">
        <tbody>
          {jobs.map(({ use, job, state, key, host, run, at }) => (
            <tr key={`${use}.${job}`}>
              <td>
                {use}.{job} {key !== null && <span class="quiet">key {key}</span>}
              </td>
              <td>
                <StatusLabel word={state === 'succeeded' ? 'ok' : state === 'failed' ? 'failed' : 'unknown'}>
                  {UNKNOWN.has(state) ? `unknown (${state})` : state}
                </StatusLabel>
              </td>
              <td>{host !== null && <a href={`/hosts/${host}`}>{host}</a>}</td>
              <td>
                <a href={`/runs/${run}`}>{run}</a>{' '}
                <span class="quiet">
                  <Ago at={at} />
                </span>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

function Locks({ locks }: { readonly locks: readonly LockRow[] }) {
  return (
    <section class="card" aria-labelledby="locks">
      <h2 id="locks">Locks</h2>
      <table class="stacks">
        <tbody>
          {locks.map(({ name, holder, run, since, open }) => (
            <tr key={name}>
              <td class="mono">{name}</td>
              <td>held by {holder.replace(/@-$/, '')}</td>
              <td>{open ? 'in use' : 'held (outcome unknown)'}</td>
              <td>
                <a href={`/runs/${run}`}>{run}</a>{' '}
                <span class="quiet">
                  <Ago at={since} />
                </span>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
