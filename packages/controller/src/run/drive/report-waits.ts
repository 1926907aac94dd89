import type { RunEventOf } from '@rolecall/protocol';
import { unaddressedNotices } from '../../store/runs/run-results.ts';
import { stopOf, usesAtGate } from '../rollout/progress.ts';
import type { Environment } from '../schedule/environment.ts';
import { batch, OFFLINE } from '../schedule/gates/batch.ts';
import { confirmation } from '../schedule/gates/confirmation.ts';
import { RoundIndex } from '../schedule/round-index.ts';
import { missingFor } from '../schedule/upstream.ts';
import type { RunLog } from '../state/run-log.ts';
import type { RunState } from '../state/state.ts';
import type { WaitReporter } from './wait-reporter.ts';

/** Records why instances wait. If only an operator can end a wait, its notification is queued in the same commit. */
export async function reportWaits(log: RunLog, reporter: WaitReporter, environment: Environment): Promise<void> {
  const { run, state } = log;
  const site = state.created?.site ?? '';
  const gates = newManualGates(state, environment);
  for (const event of gates) reporter.markReported(event);
  const notices = gates.map(({ instance, holds }) => {
    const why = `${state.instances.get(instance)?.use}: ${holds[0]?.reason}`;
    return unaddressedNotices.put({ name: `${run} ${instance}`, notice: { event: 'run-waiting', site, run, why } });
  });
  const events = [...gates, ...reporter.news(state, performance.now(), environment)];
  if (events.length > 0) await log.appendAll(events, ...notices);
}

/** Returns one event for each manual gate and each confirmation step that the run has newly reached. */
function newManualGates(run: RunState, environment: Environment): readonly RunEventOf<'held'>[] {
  const steps = run.instances.values().filter(({ step }) => step?.does === 'confirm');
  const candidates = [
    ...usesAtGate(run).map((use) => ({ gate: batch, nodes: run.instances.ofUse(use) })),
    ...steps.map((step) => ({ gate: confirmation, nodes: [step] })),
  ].filter(({ nodes }) => !nodes.some(({ notified }) => notified));
  if (candidates.length === 0 || run.cancelling > 0 || stopOf(run) !== undefined) return [];
  const index = new RoundIndex(run, environment);
  return candidates.flatMap(({ gate, nodes }) => {
    for (const node of nodes) {
      const hold =
        node.phase === 'waiting' && missingFor(index, node).count === 0 ? gate.holds(node, index) : undefined;
      if (hold?.external !== true || hold.reason === OFFLINE) continue;
      return {
        event: 'held',
        instance: node.instance,
        holds: [{ gate: gate.name, reason: hold.reason }],
        notified: true,
      };
    }
    return [];
  });
}
