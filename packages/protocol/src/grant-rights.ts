import type { Grant } from './api/grants.ts';
import { matchesGlob } from './glob.ts';
import { rotatedSecretOf } from './rotation.ts';

const RUNBOOK_METHODS =
  /^(status|web\.ticket|approvals\.(ask|list)|plans\.(show|moved)|runbooks\.\w+|runs\.(events|waits|logs|cancel))$/;

const AUTHORIZED_AS: ReadonlyMap<string, string> = new Map([
  ['site.deploy', 'runs.start'],
  ['site.rollback', 'runs.start'],
  ['backups.ofSite', 'runs.start'],
  ['site.history', 'site.versions'],
  ['runs.summary', 'runs.events'],
  ['ansible.start', 'command.run'],
  ['ansible.reserve', 'command.run'],
  ['ansible.exchange', 'command.run'],
  ['ansible.report', 'command.run'],
  ['ansible.finish', 'command.run'],
  ['hosts.discover', 'command.run'],
  ['packages.refresh', 'command.run'],
  ['vulnerabilities.summary', 'vulnerabilities.list'],
  ['hosts.map', 'query'],
  ['hosts.count', 'query'],
]);

/** Returns the method that a grant must allow. The web console's methods need the grant of their command-line equivalent. */
export const authorizedAs = (method: string): string => AUTHORIZED_AS.get(method) ?? method;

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

export const coversRunbook = (
  { runbooks }: Grant,
  { site, name }: { readonly site: string; readonly name: string },
): boolean => runbooks?.some((granted) => granted === name || granted === `${site}/${name}`) ?? true;

/** Whether the grant covers all hosts, secrets and certificate names. */
export const coversEverything = ({ where, secrets, certificates }: Grant): boolean =>
  where === undefined && secrets === undefined && certificates === undefined;
