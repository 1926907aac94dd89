import type { Fault } from '@rolecall/protocol';
import { titleOf } from '@rolecall/protocol/id-parts';
import { titleOfHolder } from '@rolecall/protocol/recipe-title';
import { isRecipe } from '../../../plan/recipe/holder.ts';
import type { InstanceState } from '../../state/instance-state.ts';
import type { Obstacle, RoundIndex } from '../round-index.ts';
import type { Gate } from './gate.ts';

/** Blocks an instance while this or another run holds one of its locks, or a conflicting lock. */
export const lock: Gate = {
  name: 'lock',
  holds(instance, index) {
    const obstacle = index.obstacleTo(instance);
    if (obstacle === undefined) return undefined;
    const external = obstacle.elsewhere?.open === true;
    return { reason: describe(obstacle), by: obstacle.elsewhere === undefined ? obstacle.holder : undefined, external };
  },
};

const describe = ({ name, holder, elsewhere }: Obstacle): string => {
  const holds = isRecipe(holder) ? titleOfHolder(holder) : titleOf(holder);
  const who = elsewhere === undefined ? holds : `${holds} in run ${elsewhere.run} of ${elsewhere.site}`;
  return `${name} is held by ${who}`;
};

/**
 * Returns an error if the instance can never get its lock in this run, because the lock is retained for unfinished
 * work.
 */
export function lockedForGood(instance: InstanceState, index: RoundIndex): Fault | undefined {
  const obstacle = index.obstacleTo(instance);
  if (obstacle?.forGood !== true) return undefined;
  const { name, holder } = obstacle;
  if (isRecipe(holder)) {
    const message = `${describe(obstacle)}, which is unfinished`;
    return {
      code: 'locked',
      message,
      hint: `rerun that command to resume it, or abandon it with: controller locks release ${name}`,
    };
  }
  const job = titleOf(holder);
  const hint = `bring its host back online, or record the outcome: controller jobs done ${job} or controller jobs retry ${job}`;
  return { code: 'locked', message: `${describe(obstacle)}, whose result is unknown`, hint };
}
