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

/** The properties that are null in the snapshot of a resource that did not exist, for kinds that are not paths. */
const IDENTITIES: Readonly<Record<string, string>> = { compose: 'revision', user: 'user', group: 'gid' };

const deletesOnRollback = (change: Change): boolean =>
  restoresNothing(change) ||
  (change.action === 'restore' &&
    change.differences.some((it) => it.property === IDENTITIES[change.kind] && it.how === 'value' && it.to === null));

const has = ({ differences }: Change, property: string): boolean => differences.some((it) => it.property === property);

const CONTAINER_ACTIONS: Readonly<Record<string, Effect['does']>> = {
  create: 'start',
  start: 'start',
  recreate: 'restart',
  restart: 'restart',
  remove: 'remove',
};

/** The provider lists its work as `ACTION SERVICE (REASON); …`. Anything else may replace any container. */
function composeEffects({ key, action, differences }: Change): readonly Effect[] {
  const whole: Effect = { does: action === 'create' ? 'start' : 'restart', what: `the Compose project ${key}` };
  const work = differences.find(({ property }) => property === 'containers');
  if (action === 'update' && work === undefined) return [];
  if (work?.how !== 'value' || typeof work.from !== 'string') return [whole];
  return work.from.split('; ').map((step): Effect => {
    const [, verb = '', service] = /^(\w+) (\S+) \(.*\)$/.exec(step) ?? [];
    const does = CONTAINER_ACTIONS[verb];
    return does === undefined ? whole : { does, what: `container ${key}/${service}` };
  });
}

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
      return composeEffects(change);
    case 'authorizedKey':
      return action === 'update' && has(change, 'otherKeys')
        ? [{ does: 'remove', what: `the other SSH keys of ${key.split(/[ :]/, 1).join()}` }]
        : [];
    case 'artifact':
      return action === 'update' && has(change, 'surplus') ? [{ does: 'remove', what: `old versions of ${key}` }] : [];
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
  if (action !== 'remove' && !deletesOnRollback(change)) return effectsOfKind(change);
  const removal: Effect = { does: 'remove', what: `${kind} ${key}` };
  if (kind === 'service') return [{ does: 'stop', what: key }];
  if (kind === 'compose')
    return [
      { does: 'stop', what: `the Compose project ${key}` },
      { does: 'remove', what: `the containers of ${key}` },
    ];
  return transactionsOf(change).some(({ steps }) => steps.length > 0) ? packageEffects(change) : [removal];
}
