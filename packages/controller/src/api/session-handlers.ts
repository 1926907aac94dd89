import type { Handlers } from '../contract/handler.ts';
import { recordAuditEntry } from '../store/access/audit.ts';
import type { Parts } from './parts.ts';

/** API methods for browser sessions and OIDC groups. */
export const sessionHandlers = ({
  sessions,
  groups,
}: Pick<Parts, 'sessions' | 'groups'>): Handlers<'sessions.list' | 'sessions.end' | 'groups.list'> => ({
  'sessions.list': async () => sessions.list(),
  'sessions.end': async ({ id }, { operator }) => {
    const owner = (await sessions.list()).find((session) => session.id === id)?.operator ?? 'nobody';
    const auditEntry = { operator, verb: 'sessions.end', subject: `${id} of ${owner}` };
    return { ended: await sessions.end(id, recordAuditEntry(auditEntry)) };
  },
  'groups.list': () => [...groups()].map(([group, grants]) => ({ group, grants: [...grants] })),
});
