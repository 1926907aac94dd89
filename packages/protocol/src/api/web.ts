import { z } from 'zod';
import { answers } from './route.ts';

/**
 * Issues the ticket with which `controller web` signs its caller in to a browser. It is single-use and valid for one
 * minute.
 */
export const webRoutes = {
  /** Issues a single-use ticket that signs the caller in to the web console. */
  'web.ticket': answers(
    'view',
    z.strictObject({}),
    z.strictObject({
      ticket: z.string(),
      /** The web console's URL, if it differs from the address that hosts use. */
      url: z.string().optional(),
    }),
  ),
} as const;
