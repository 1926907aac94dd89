import type { RunEventOf } from './run-event.ts';

/** The kinds of runs. Only the first two never change a host. The kinds from `move` on are recipes. */
export const RUN_KINDS = [
  ...['plan', 'drift-check', 'apply', 'rollback', 'destroy', 'repair', 'rotation', 'patch', 'ansible'],
  ...['move', 'replace', 'decommission', 'upgrade', 'backup', 'restore', 'drill', 'runbook'],
] as const;
export type RunKind = (typeof RUN_KINDS)[number];

/** The kinds that decide which version of a site its hosts have. */
export const DEPLOYING_KINDS: readonly RunKind[] = ['apply', 'rollback', 'destroy'];

type Created = RunEventOf<'created'>;

export function kindOf(created: Created): RunKind {
  const { mode, intent, returnsTo, cause = legacyCause(created) } = created;
  if (intent.is === 'check') return 'drift-check';
  if (mode === 'plan') return 'plan';
  if (intent.is === 'recipe') return intent.recipe;
  if (intent.is === 'destroy' || intent.is === 'patch' || intent.is === 'ansible') return intent.is;
  if (intent.is === 'undo' || returnsTo !== undefined) return 'rollback';
  return cause === 'repair' || cause === 'rotation' ? cause : 'apply';
}

/** Release 0.2.0 stored no cause. It repeated a version only for repairs, schedules and rotations. */
function legacyCause({ repeats, operator, limit }: Created): Created['cause'] {
  if (repeats === undefined) return undefined;
  if (!/^schedule(:|$)/.test(operator)) return 'rotation';
  return limit === null ? 'schedule' : 'repair';
}
