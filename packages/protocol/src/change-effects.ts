import type { Change } from './change.ts';
import { machineryOf } from './machinery.ts';
import { onlyMarksManual, transactionsOf } from './package-transaction.ts';
import { serviceActionOf } from './service-change.ts';

/** Something that a change does to a running system. `run` stands for any step that no rollback undoes. */
export interface Effect {
  readonly does: 'start' | 'stop' | 'restart' | 'reload' | 'reboot' | 'upgrade' | 'remove' | 'run';
  readonly what: string;
}

/** Whether a rollback deletes something that the run had created. */
export const restoresNothing = ({ action, differences }: Change): boolean =>
  action === 'restore' && differences.some((it) => it.how === 'value' && it.to === 'nothing');

function packageEffects(change: Change): readonly Effect[] {
  const steps = transactionsOf(change).flatMap((transaction) => transaction.steps);
  // Older agents do not list the transaction.
  if (steps.length === 0 && change.action !== 'create' && !onlyMarksManual(change))
    return [{ does: 'upgrade', what: change.key }];
  return steps.flatMap(({ action, name }): readonly Effect[] => {
    if (action === 'install') return [];
    return [action === 'remove' ? { does: 'remove', what: `package ${name}` } : { does: 'upgrade', what: name }];
  });
}

function effectsOfKind(change: Change): readonly Effect[] {
  const { kind, key, action } = change;
  switch (kind) {
    case 'service': {
      const does = serviceActionOf(change);
      return does === undefined ? [] : [{ does, what: key }];
    }
    case 'compose':
      return [{ does: action === 'create' ? 'start' : 'restart', what: `containers of ${key}` }];
    case 'package':
    case 'packageUpdates':
      return packageEffects(change);
    case 'reboot':
      return action === 'restore' ? [] : [{ does: 'reboot', what: 'the host' }];
    case 'absent':
      return action === 'restore' ? [] : [{ does: 'remove', what: key }];
    case 'exclusive':
      return action === 'restore' ? [] : [{ does: 'remove', what: `undeclared files in ${key}` }];
    case 'wait':
    case 'assert':
      return [];
    default:
      return action === 'run' && machineryOf(change) === undefined ? [{ does: 'run', what: `${kind} ${key}` }] : [];
  }
}

/** Returns what a change does besides writing its resource. */
export function effectsOf(change: Change): readonly Effect[] {
  const { kind, key, action } = change;
  if (action === 'keep') return [];
  if (action !== 'remove' && !restoresNothing(change)) return effectsOfKind(change);
  const removal: Effect = { does: 'remove', what: `${kind} ${key}` };
  if (kind === 'service') return [{ does: 'stop', what: key }];
  if (kind === 'compose') return [{ does: 'stop', what: `containers of ${key}` }];
  return transactionsOf(change).some(({ steps }) => steps.length > 0) ? packageEffects(change) : [removal];
}
