import { disturbanceOf } from '../../../plan/index.ts';
import { noted } from '../../../plan/notes.ts';
import type { Check } from './check.ts';

/** Announces the changes that may disconnect a host from the controller. */
export const mayDisconnect: Check = {
  report: ({ nodes }) =>
    nodes.flatMap(({ instance, planned }) =>
      (planned?.changes ?? [])
        .filter((change) => disturbanceOf(change) === 'may cut off')
        .map(({ kind, key }) =>
          noted(instance, `${kind} ${key} may disconnect the host; if so, the host reverts the change automatically`),
        ),
    ),
};
