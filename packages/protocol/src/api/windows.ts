import { z } from 'zod';
import { Freeze, MaintenanceWindow } from '../rollout.ts';
import { answers } from './route.ts';

/** Null for all sites. */
const site = z.string().min(1).max(63).nullable();

/** A maintenance window or a freeze that is stored on the controller. It applies in addition to each site's own calendar. */
export const Period = z.discriminatedUnion('is', [
  MaintenanceWindow.safeExtend({ is: z.literal('window'), site }),
  Freeze.safeExtend({ is: z.literal('freeze'), site }),
]);
export type Period = z.infer<typeof Period>;

export const windowRoutes = {
  /** Lists maintenance windows and freezes. `active` is true while a window is open or a freeze is in effect. */
  'windows.list': answers(
    'view',
    /** `declared` adds the periods in the code of the applied sites. */
    z.strictObject({ declared: z.boolean().optional() }),
    z.array(
      z.strictObject({
        period: Period,
        active: z.boolean(),
        /** Set if the site's code declares the period: the uses that it holds. */
        declaredFor: z.array(z.string()).optional(),
      }),
    ),
  ),
  /** Adds a period, or replaces the one with the same name. Runs in progress obey it too. */
  'windows.set': answers('admin', z.strictObject({ period: Period }), z.strictObject({ active: z.boolean() })),
  /** Removes a maintenance window or a freeze. */
  'windows.remove': answers('admin', z.strictObject({ name: z.string().max(63) }), z.strictObject({})),
} as const;
