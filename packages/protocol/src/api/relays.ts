import { z } from 'zod';
import { CONTROLLER_URL } from '../standby.ts';
import { answers } from './route.ts';

export const RelayName = z
  .string()
  .regex(/^[a-z0-9][a-z0-9-]{0,49}$/, 'a relay name has up to 50 lowercase letters, digits and hyphens');

export const relayRoutes = {
  /** Registers a relay and returns its single-use join token. `replace` gives an existing relay's hosts to a new one. */
  'relays.add': answers(
    'admin',
    z.strictObject({
      name: RelayName,
      url: z.string().max(300).regex(CONTROLLER_URL, 'use https://HOST:PORT'),
      replace: z.literal(true).optional(),
    }),
    z.strictObject({ token: z.string(), expires: z.number() }),
  ),
  /** Lists the relays and their states. */
  'relays.list': answers(
    'admin',
    z.strictObject({}),
    z.array(
      z.strictObject({
        name: RelayName,
        url: z.string(),
        state: z.enum(['pending', 'connected', 'offline', 'revoked']),
        /** The release that it runs. Null unless it is connected. */
        version: z.string().nullable(),
        hosts: z.int(),
        connectedHosts: z.int(),
      }),
    ),
  ),
  /** Disconnects a relay permanently. Its hosts stay enrolled, but are offline. */
  'relays.revoke': answers('admin', z.strictObject({ name: RelayName }), z.strictObject({})),
} as const;
