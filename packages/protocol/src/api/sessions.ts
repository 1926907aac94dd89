import { z } from 'zod';
import { Grant } from './grants.ts';
import { answers } from './route.ts';

/** A signed-in browser session. Times are milliseconds since the epoch. */
export const SessionRow = z.strictObject({
  id: z.string(),
  operator: z.string(),
  grants: z.array(Grant),
  /** The user's groups, if they signed in through an identity provider. */
  groups: z.array(z.string()).nullable(),
  address: z.string().nullable(),
  created: z.number(),
  used: z.number(),
});
export type SessionRow = z.infer<typeof SessionRow>;

/** Methods for browser sessions, and for the grants of the identity provider's groups. */
export const sessionRoutes = {
  /** Lists the signed-in sessions. */
  'sessions.list': answers('admin', z.strictObject({}), z.array(SessionRow)),
  /** Ends a session. */
  'sessions.end': answers('admin', z.strictObject({ id: z.string().max(64) }), z.strictObject({ ended: z.boolean() })),
  /** Lists the grants of the identity provider's groups. */
  'groups.list': answers(
    'admin',
    z.strictObject({}),
    z.array(z.strictObject({ group: z.string(), grants: z.array(Grant) })),
  ),
} as const;
