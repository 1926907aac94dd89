import { z } from 'zod';
import { answers } from './route.ts';

/** Methods about the controller's data folder. Times are milliseconds since 1970. */
export const dataRoutes = {
  'data.status': answers(
    'view',
    z.strictObject({}),
    z.strictObject({
      folder: z.string(),
      /** The last integrity check of the store. `damage` is null if it passed. */
      check: z.strictObject({ at: z.number(), damage: z.string().nullable() }),
    }),
  ),
} as const;
