import type { Fault, InstanceId, Output, RunId } from '@rolecall/protocol';
import { diagnosticsOf } from '@rolecall/protocol/run-diagnostics';
import type { RunView } from '@rolecall/protocol/run-view';
import { useMemo } from 'preact/hooks';
import { useRoute } from 'preact-iso/router';
import { useApiQuery } from '../../link/use.ts';
import { ErrorBox } from '../../parts/error-box.tsx';
import { Graph } from '../../parts/graph/graph.tsx';
import { Page } from '../../parts/page.tsx';
import { Warnings } from '../../parts/warnings.tsx';
import { useSearchParam } from '../../shell/search-param.ts';
import { ChangeSection } from './change-section.tsx';
import { Failures } from './failure-list.tsx';
import { usesIn } from './graph-uses.ts';
import { InstancePanel } from './instance-panel.tsx';
import { Instances } from './instances.tsx';
import { intentText } from './intent-text.ts';
import type { RunHistory } from './moments.ts';
import { FoldedOutput } from './output.tsx';
import { Rewind } from './rewind.tsx';
import { Rollouts } from './rollouts.tsx';
import { RunHead } from './run-head.tsx';
import { Remarks, RunOutcome } from './run-outcome.tsx';
import { RunPreview } from './run-preview.tsx';
import { RunSummary } from './run-summary.tsx';
import { spentText } from './time-spent.ts';
import { TimeSpent, useSpent } from './time-table.tsx';
import { useDrawn, useInstanceLink, useMoment, useNow, useRunHistory, useWaits } from './use-run.ts';

/** Shorter runs get no time summary. */
const LONG_MS = 60_000;

/** A run with more events than this is previewed while they load. */
const PREVIEW_EVENTS = 2_000;

/** Shows a run, either live or as it was after any of its events. */
export default function RunPage() {
  const run = (useRoute().params.id ?? '') as RunId;
  const { data, fault } = useApiQuery('runs.summary', { run });
  return data === undefined ? <Loading run={run} fault={fault} /> : <RunLoader key={run} run={run} summary={data} />;
}

interface Props {
  readonly run: RunId;
  readonly fault: Fault | undefined;
}

const Loading = ({ run, fault }: Props) => (
  <Page title={`Run ${run}`}>{fault ? <ErrorBox fault={fault} /> : <p class="quiet">Loading…</p>}</Page>
);

/** Shows the details only once the events have caught up, because a part of them would describe the past as the present. */
function RunLoader({ run, summary }: { readonly run: RunId; readonly summary: Output<'runs.summary'> }) {
  const { state: moments, fault } = useRunHistory(run);
  const length = useMemo(() => summary.length, []);
  if (moments.last >= length) return <RunDetails run={run} moments={moments} fault={fault} />;
  if (fault || length < PREVIEW_EVENTS) return <Loading run={run} fault={fault} />;
  return (
    <RunPreview {...summary}>
      <label class="quiet">
        Loading the details <progress max={length} value={moments.last} />
      </label>
    </RunPreview>
  );
}

/** Errors have their own section. The hosts' warnings wait for the end, because collecting them is too slow for each redraw. */
const warningsIn = (view: RunView) =>
  diagnosticsOf(view.finished ? view : { ...view, instances: new Map() }).filter(
    ({ severity }) => severity !== 'error',
  );

function RunDetails({ run, moments, fault }: Props & { readonly moments: RunHistory }) {
  const [requested, go] = useMoment();
  const last = useDrawn(moments.last, moments.now.instances.size);
  const at = requested === undefined || requested >= moments.last ? undefined : requested;
  const view = at === undefined ? moments.now : moments.at(at);
  const now = useNow(at === undefined ? view.finishedAt : moments.events[at - 1]?.at);
  const waits = useWaits(run, at, view);
  const spent = useSpent(moments);
  const [instance] = useSearchParam('instance');
  const linkTo = useInstanceLink();
  const { created } = view;
  const drawn = [last, at, waits, linkTo] as const;
  // The sections above the slider show the latest state, so that it does not move while it is dragged.
  const latest = moments.now;
  const lastPlanned = useDrawn(moments.lastPlanned, latest.instances.size);
  const summary = useMemo(() => <RunSummary view={latest} />, [lastPlanned]);
  const failures = useMemo(() => <Failures view={latest} linkTo={linkTo} />, [last, linkTo]);
  const changes = useMemo(() => <ChangeSection view={latest} last={last} linkTo={linkTo} />, [last, linkTo]);
  const warnings = useMemo(() => <Warnings diagnostics={warningsIn(latest)} />, [last]);
  const graph = useMemo(() => <Graph uses={usesIn(view, waits, linkTo)} />, drawn);
  const rollouts = useMemo(() => <Rollouts view={view} now={now} />, [...drawn, now]);
  if (created === undefined) return null;
  const selected = view.instances.get(instance as InstanceId);
  return (
    <Page title={intentText(created)} beside={<code class="quiet">{run}</code>}>
      {fault && <ErrorBox fault={fault} />}
      <RunHead view={view} now={now} isFormer={at !== undefined} waits={waits} />
      {summary}
      <RunOutcome view={latest}>{failures}</RunOutcome>
      {changes}
      {warnings}
      <Remarks view={latest} />
      {created.mode === 'apply' && spent.totalMs >= LONG_MS && <p>{spentText(spent)}</p>}
      <Rewind moments={moments} at={at} go={go} />
      {created.mode === 'apply' && rollouts}
      <div class={selected ? 'run-parts has-panel' : 'run-parts'}>
        <Instances view={view} waits={waits} now={now} linkTo={linkTo} drawn={drawn} />
        {selected && (
          <InstancePanel key={instance} run={run} one={selected} view={view} waits={waits} now={now} linkTo={linkTo} />
        )}
      </div>
      <section aria-labelledby="graph">
        <h2 id="graph">Dependencies</h2>
        <p class="quiet">Arrows point from each role use to those that run after it.</p>
        {graph}
      </section>
      {created.mode === 'apply' && <TimeSpent spent={spent} />}
      {created.mode === 'apply' && <FoldedOutput run={run} linkTo={linkTo} />}
    </Page>
  );
}
