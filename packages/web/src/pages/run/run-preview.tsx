import type { Output } from '@rolecall/protocol';
import { printable } from '@rolecall/protocol/printable';
import { emptyRun, follow } from '@rolecall/protocol/run-view';
import type { ComponentChildren } from 'preact';
import { Card } from '../../parts/card.tsx';
import { Page } from '../../parts/page.tsx';
import { StatusLabel } from '../../parts/status-label.tsx';
import { Table } from '../../parts/table.tsx';
import { formatCount } from '../../parts/text.ts';
import { intentText } from './intent-text.ts';
import { RunHead } from './run-head.tsx';
import { RunOutcome } from './run-outcome.tsx';
import { useNow } from './use-run.ts';

/** Shows a large run's state, results and controls while its events are still loading. */
export function RunPreview({
  events,
  results,
  more,
  children,
}: Output<'runs.summary'> & { readonly children: ComponentChildren }) {
  const view = events.reduce(follow, emptyRun());
  const now = useNow(view.finishedAt);
  const { created } = view;
  if (created === undefined) return null;
  return (
    <Page title={intentText(created)} beside={<code class="quiet">{created.run}</code>}>
      <RunHead view={view} now={now} isFormer={false} waits={new Map()} />
      <RunOutcome view={view} />
      <Card title="Results" beside={children}>
        <Table
          rows={results}
          empty="No instance has finished yet."
          columns={{
            State: ({ outcome }) => (
              <StatusLabel word={created.mode === 'plan' && outcome === 'changed' ? 'would change' : outcome} />
            ),
            Instances: ({ names, count }) => `${names} (${formatCount(count)})`,
            Details: ({ fault }) => fault && printable(fault.message),
          }}
        />
        {more > 0 && <p class="quiet">{formatCount(more)} more results are loading.</p>}
      </Card>
    </Page>
  );
}
