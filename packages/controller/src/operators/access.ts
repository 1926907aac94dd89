import type { Access, Grant } from '@rolecall/protocol';
import { coversEverything, listsMethod, readsFiles } from '@rolecall/protocol/grant-rights';
import { grantsText } from '@rolecall/protocol/grant-text';
import { ControllerError } from '../error.ts';

const RANK: Readonly<Record<Access, number>> = { view: 0, operate: 1, admin: 2 };

export const includes = (access: Access, wanted: Access): boolean => RANK[access] >= RANK[wanted];

/** The highest access among grants, whatever limits they have. */
export const highest = (grants: readonly Grant[]): Access =>
  grants.reduce<Access>((most, { access }) => (includes(access, most) ? access : most), 'view');

/** Whoever may begin a run brings its site along. */
const COMES_WITH: Readonly<Record<string, string>> = { 'blobs.missing': 'runs.start' };

/** Methods that run code on hosts, or hand out rights, without a plan to approve. */
const UNPLANNED: ReadonlySet<string> = new Set([
  ...['command.run', 'shell.open', 'shell.type', 'hosts.upgrade', 'hosts.remove', 'packs.admit', 'offline.take'],
  ...['hosts.label', 'enroll.create', 'tokens.create', 'tokens.update'],
]);

/** Methods that need the right `approve`. */
export const APPROVING: ReadonlySet<string> = new Set(['approvals.approve', 'approvals.refuse']);

/** With these methods, an admin could lift their own limits on secrets and certificate names. */
const GRANTING: ReadonlySet<string> = new Set(['tokens.create', 'tokens.update']);

function isFor(grant: Grant, verb: string): boolean {
  if (APPROVING.has(verb) && grant.approve === true) return true;
  if (grant.approval === true && UNPLANNED.has(verb)) return false;
  if (GRANTING.has(verb) && !coversEverything(grant)) return false;
  const other = COMES_WITH[verb];
  return listsMethod(grant, verb) || (other !== undefined && listsMethod(grant, other));
}

/** Who is asked about: an operator, or whoever calls by one access alone. */
interface Asking {
  readonly name: string;
  readonly access: Access;
  readonly grants?: readonly Grant[];
}

/**
 * The grants by which this operator may call a verb; each may be limited to some hosts. What access a verb wants is said where it is declared, in the
 * protocol's `api`.
 * @throws ControllerError `not_allowed` where there is none
 */
export function grantsFor(operator: Asking, verb: string, wanted: Access, what = verb): readonly Grant[] {
  const { name, access, grants = [{ access }] } = operator;
  const high = grants.filter((grant) => includes(grant.access, wanted) || (APPROVING.has(verb) && grant.approve));
  const found = high.filter((grant) => isFor(grant, verb));
  if (found.length > 0) return found;
  if (APPROVING.has(verb)) throw mayNotApprove(name);
  if (high.length === 0) throw new ControllerError('not_allowed', `${name} may ${access}, and ${what} wants ${wanted}`);
  throw new ControllerError('not_allowed', `${name} may not use ${verb}`, {
    hint: `${name} may: ${grantsText(grants)}`,
  });
}

/**
 * For what is about all hosts, whatever is asked.
 * @throws ControllerError `not_allowed` unless a grant without limits includes the wanted access
 */
export function checkAccess(operator: Asking, wanted: Access, what: string): void {
  if (mayEverywhere(operator, wanted)) return;
  const { name, access } = operator;
  const isHigh = includes(access, wanted);
  const why = isHigh
    ? `${name} may ${access} within limits, and ${what} wants ${wanted} without any`
    : `${name} may ${access}, and ${what} wants ${wanted}`;
  throw new ControllerError('not_allowed', why);
}

/** Whether a grant without limits includes the wanted access. */
const mayEverywhere = ({ access, grants = [{ access }] }: Asking, wanted: Access): boolean =>
  grants.some((grant) => !isLimited(grant, wanted) && includes(grant.access, wanted));

/**
 * Blobs hold the files and backups of all hosts. Returns false for operators who are limited to some hosts.
 * @throws ControllerError `not_allowed` if only the right to read files is missing
 */
export function mayDownloadBlobs({ name, access, grants = [{ access }] }: Asking): boolean {
  const everywhere = grants.filter((grant) => !isLimited(grant, 'view'));
  if (everywhere.length === 0) return false;
  if (everywhere.some(readsFiles)) return true;
  throw missingRight(name, 'download artifacts, backups or sites', '--read-files');
}

function isLimited(grant: Grant, wanted: Access): boolean {
  if (grant.where !== undefined || grant.verbs !== undefined) return true;
  // A backup of the controller contains every secret and the CA's keys.
  return wanted === 'admin' && (grant.approval === true || !coversEverything(grant));
}

/** Refuses `action`, and names the option of `tokens update` that allows it. */
export const missingRight = (operator: string, action: string, option: string): ControllerError =>
  new ControllerError('not_allowed', `${operator} may not ${action}`, {
    hint: operator.includes('@')
      ? `an admin can allow it in the file of --oidc-groups, with the equivalent of ${option}`
      : `an admin can allow it: controller tokens update ${operator} ${option}`,
  });

export const mayNotApprove = (operator: string): ControllerError =>
  missingRight(operator, 'approve or refuse plans', '--approve');
