import type { Change } from '@rolecall/protocol';
import { type Disturbance, kinds } from '@rolecall/resources';

/** Returns how a change disrupts running services, according to its kind. */
export const disturbanceOf = (change: Change): Disturbance | undefined =>
  (kinds as Readonly<Record<string, { readonly disturbs?: (change: Change) => Disturbance | undefined } | undefined>>)[
    change.kind
  ]?.disturbs?.(change);
