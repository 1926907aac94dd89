import { summaryOf } from '@rolecall/protocol/plan-summary';
import { type Diagnostic, diagnosticsOf, mergeDiagnostics } from '@rolecall/protocol/run-diagnostics';
import { kindOf } from '@rolecall/protocol/run-kind';
import { warningsOf } from '@rolecall/protocol/run-result';
import type { RunView } from '@rolecall/protocol/run-view';

/**
 * Builds the `rolecall/plan/1` JSON document. Instances that cannot be planned until later have the outcome `deferred`.
 * `others` are the command's diagnostics from outside the run, such as the compiler's.
 */
export const planDocument = (run: RunView, others: readonly Diagnostic[] = []): object => ({
  schema: 'rolecall/plan/1',
  run: run.created?.run ?? null,
  site: run.created?.site ?? null,
  ...(run.created?.git && { git: run.created.git }),
  summary: summaryOf(run),
  decided: run.decided.map(({ use, decided, record, founding }) => ({ use, decided, record, founding })),
  instances: [...run.instances.values()].map(({ instance, planned }) => ({
    instance,
    outcome: planned?.outcome === 'skipped' ? 'deferred' : (planned?.outcome ?? null),
    okCount: planned?.okCount ?? 0,
    drains: planned?.drains ?? false,
    changes: planned?.changes ?? [],
    simulated: planned?.simulated ?? null,
    fault: planned?.fault ?? null,
  })),
  ...(run.rollouts && { rollouts: [...run.rollouts.values()].map(({ event: _, ...rollout }) => rollout) }),
  fault: run.finished?.fault ?? null,
  warnings: warningsOf(run),
  notes: run.notes,
  diagnostics: mergeDiagnostics([...others, ...diagnosticsOf(run)]),
});

/** Builds the `rolecall/run/1` JSON document. `rollback` is the run that automatically undid it. */
export const runDocument = (run: RunView, rollback?: RunView, others: readonly Diagnostic[] = []): object => ({
  schema: 'rolecall/run/1',
  run: run.created?.run ?? null,
  site: run.created?.site ?? null,
  ...(run.created?.git && { git: run.created.git }),
  mode: run.created?.mode ?? null,
  kind: run.created ? kindOf(run.created) : null,
  ...(run.created?.intent.is === 'ansible' && { title: run.created.intent.title }),
  startedAt: run.startedAt ?? null,
  finishedAt: run.finishedAt ?? null,
  preflight: run.preflight,
  outcome: run.finished?.outcome ?? null,
  fault: run.finished?.fault ?? null,
  ...(run.finished?.rollback && { rollback: rollback ? runDocument(rollback) : { run: run.finished.rollback } }),
  instances: [...run.instances.values()].map(({ instance, outcome, fault, okCount, done }) => ({
    instance,
    outcome: outcome ?? null,
    okCount,
    done,
    fault: fault ?? null,
  })),
  warnings: warningsOf(run),
  notes: run.notes,
  diagnostics: mergeDiagnostics([...others, ...diagnosticsOf(run)]),
});
