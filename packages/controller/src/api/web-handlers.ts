import type { Handlers } from '../contract/handler.ts';
import type { Parts } from './parts.ts';

/** API method that issues sign-in tickets for the web console. */
export const webHandlers = ({ sessions, pageUrl }: Pick<Parts, 'sessions' | 'pageUrl'>): Handlers<'web.ticket'> => ({
  'web.ticket': async (_, { operator }) => ({
    ticket: await sessions.ticket(operator),
    ...(pageUrl === undefined ? {} : { url: pageUrl }),
  }),
});
