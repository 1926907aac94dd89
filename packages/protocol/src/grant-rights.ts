import type { Grant } from './api/grants.ts';
import { matchesGlob } from './glob.ts';
import { rotatedSecretOf } from './rotation.ts';

const RUNBOOK_METHODS = /^(status|approvals\.ask|runbooks\.\w+|runs\.(events|logs|cancel))$/;

/** Whether the grant's list of methods, if it has one, includes `method`. */
export const listsMethod = ({ verbs, runbooks }: Grant, method: string): boolean =>
  (runbooks === undefined || RUNBOOK_METHODS.test(method)) &&
  (verbs?.some((pattern) => (pattern.endsWith('.*') ? method.startsWith(pattern.slice(0, -1)) : pattern === method)) ??
    true);

/** Whether the grant's holder can run code as root on its hosts without approval. */
export const runsCode = (grant: Grant): boolean =>
  grant.access !== 'view' &&
  grant.approval !== true &&
  ['runs.start', 'command.run', 'shell.open'].some((method) => listsMethod(grant, method));

/** Root can read every file, so hiding contents from a grant that runs code would protect nothing. */
export const readsFiles = (grant: Grant): boolean => grant.readFiles === true || runsCode(grant);

export const mayApprove = (grant: Grant): boolean =>
  grant.approve === true ||
  (grant.access === 'admin' && grant.approval !== true && listsMethod(grant, 'approvals.approve'));

export const coversSecret = ({ where, secrets }: Grant, name: string): boolean =>
  secrets?.some((pattern) => matchesGlob(pattern, rotatedSecretOf(name))) ?? where === undefined;

/** Whether the grant covers all hosts, secrets and certificate names. */
export const coversEverything = ({ where, secrets, certificates }: Grant): boolean =>
  where === undefined && secrets === undefined && certificates === undefined;
