import type { RunId } from '@rolecall/protocol';
import { foldNames } from '@rolecall/protocol/fold-names';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { Card } from '../../parts/card.tsx';
import { ErrorBox } from '../../parts/error-box.tsx';
import { useRunHistory } from '../run/use-run.ts';

/** Lists the steps of a runbook or another recipe in order. */
export function Steps({ plan }: { readonly plan: RunId }) {
  const { state, fault } = useRunHistory(plan);
  const nodes = [...state.now.instances.values()].flatMap(({ step, job, instance, planned }) =>
    step
      ? [
          {
            ...step,
            hosts: job?.hosts ?? [partsOfInstance(instance).host],
            isDone: step.does === 'run' && planned?.outcome === 'ok',
          },
        ]
      : [],
  );
  const steps = [...Map.groupBy(nodes, ({ number }) => number)].sort(([a], [b]) => a - b);
  return (
    <Card title="Steps">
      {fault && <ErrorBox fault={fault} />}
      <ol>
        {steps.map(([number, same]) => {
          const hosts = foldNames(same.flatMap((node) => node.hosts));
          const { title, does, always, noReturn } = same[0] ?? {};
          return (
            <li key={number}>
              {noReturn && <b class="is-failed">Point of no return: {noReturn}. </b>}
              {title}{' '}
              <span class="quiet">
                {does === 'confirm'
                  ? '(waits for a confirmation)'
                  : `on ${same.some((node) => node.hosts.length > 1) ? 'one of ' : ''}${hosts}`}
                {does === 'require' && ', checked while planning'}
                {same.every(({ isDone }) => isDone) && ', already done'}
                {always && ', even after a failure'}
              </span>
            </li>
          );
        })}
      </ol>
    </Card>
  );
}
