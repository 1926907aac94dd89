import { summaryOf } from '@rolecall/protocol/plan-summary';
import type { RunView } from '@rolecall/protocol/run-view';
import { Card } from '../../parts/card.tsx';
import { Risks, Services } from '../../parts/plan-summary.tsx';

/** An apply starts with a copy of its plan. */
const hasWholePlan = ({ created, finished, instances }: RunView): boolean =>
  finished !== undefined ||
  (created?.mode === 'apply' &&
    [...instances.values()].every(({ planned, job }) => planned !== undefined || job !== undefined));

/** Shows the same summary as the CLI's plan. It waits for the whole plan, because a part could look harmless. */
export function RunSummary({ view }: { readonly view: RunView }) {
  if (!hasWholePlan(view)) return null;
  const { services, risks, isHarmless } = summaryOf(view);
  if (services.length + risks.length === 0) return null;
  return (
    <Card title={view.created?.mode === 'plan' ? 'Summary' : 'What was planned'}>
      <Services services={services} />
      <Risks risks={risks} isHarmless={isHarmless} />
    </Card>
  );
}
