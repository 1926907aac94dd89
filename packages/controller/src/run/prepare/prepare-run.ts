import type { HostName, Input, RunEventOf } from '@rolecall/protocol';
import { ControllerError } from '../../error.ts';
import {
  type PlanDeps,
  type Prepared,
  prepare,
  prepareDestroy,
  preparePatch,
  prepareRecipe,
} from '../../plan/index.ts';
import { wishOf } from '../state/intent.ts';
import { prepareUndo } from './undo/prepare-undo.ts';

/** What a run is about, as its request or its first event says. */
type Wanted = Pick<Input<'runs.start'>, 'intent' | 'bundle' | 'limit' | 'restarts' | 'tags' | 'skipTags'>;

/** How it is worked out: `recorded`, `asked` and `isAway` as in `prepare`. */
interface More {
  readonly recorded?: readonly RunEventOf<'decided'>[];
  readonly asked?: boolean;
  readonly isAway?: (host: HostName) => boolean;
}

/** Works out what a run is to do, whatever it is for. */
export function prepareRun(
  deps: PlanDeps,
  { intent, bundle, limit, restarts = [], tags, skipTags }: Wanted,
  more: More = {},
): Promise<Prepared> {
  switch (intent.is) {
    case 'converge':
      return prepare(deps, { bundle, limit, restarts, tags, skipTags, ...more });
    case 'destroy':
      return prepareDestroy(deps, bundle, limit);
    case 'undo':
      return prepareUndo(deps, intent.run, more);
    case 'recipe':
      return prepareRecipe(deps, { bundle, wish: wishOf(intent), ...more });
    case 'patch': {
      const { is: _, ...wish } = intent;
      return preparePatch(deps, { wish, limit, ...more });
    }
    case 'check':
      throw new ControllerError('malformed', 'A drift check is started with drift.check or sites.check');
  }
}
