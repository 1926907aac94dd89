import type { Access, Grant } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { grantsText } from '@rolecall/protocol/grant-text';
import { checkGrant, checkMethodPattern } from '../auth/operators/check-grant.ts';
import { countWithin } from '../auth/operators/reach.ts';
import type { Handlers } from '../contract/handler.ts';
import { recordAuditEntry } from '../store/access/audit.ts';
import { listOperators } from '../store/access/operators.ts';
import type { Parts } from './parts.ts';

/** API methods for operator tokens. */
export const tokenHandlers = ({
  database,
  audit,
  operators,
}: Parts): Handlers<'tokens.create' | 'tokens.update' | 'tokens.list' | 'tokens.revoke'> => ({
  'tokens.create': async ({ name, access, grants: given, ttlMs }, { operator }) => {
    const grants = checkedGrants(access, given);
    const expires = ttlMs === null ? null : Date.now() + ttlMs;
    const auditEntry = { operator, verb: 'tokens.create', subject: `${name} may ${grantsText(grants)}` };
    const hosts = countWithin(database, grants);
    const token = await operators.create(name, grants, expires, recordAuditEntry(auditEntry));
    return { token, expires, ...(hosts === undefined ? {} : { hosts }) };
  },
  'tokens.update': async ({ name, grants }, { operator }) => {
    const entry = { operator, verb: 'tokens.update', subject: `${name} may ${grantsText(grants)}` };
    await operators.update(name, checkedGrants(undefined, grants), recordAuditEntry(entry));
    return {};
  },
  'tokens.list': async () => (await listOperators(database)).map((token) => ({ ...token, grants: [...token.grants] })),
  'tokens.revoke': async ({ name }, { operator }) => {
    await audit.record({ operator, verb: 'tokens.revoke', subject: name });
    return { revoked: await operators.revoke(name) };
  },
});

/**
 * Validates and returns a token's grants.
 * @throws ControllerError if a grant is invalid, or unless exactly one of `access` and `grants` is given
 */
function checkedGrants(access: Access | undefined, grants: readonly Grant[] | undefined): readonly Grant[] {
  if ((access === undefined) === (grants === undefined))
    throw new ControllerError('malformed', 'specify either an access level or grants for the token, but not both');
  for (const grant of grants ?? []) {
    checkGrant(grant);
    for (const pattern of grant.verbs ?? []) checkMethodPattern(pattern);
  }
  return grants ?? [{ access: access ?? 'view' }];
}
