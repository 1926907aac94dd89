import { type Grant, type Input, type Route, secretsIn } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { coversSecret, mayApprove, readsFiles } from '@rolecall/protocol/grant-rights';
import { rulesFor } from '../../agents/live-queries/rules.ts';
import { APPROVING, grantsFor, mayDownloadBlobs, mayNotApprove, missingRight } from '../../auth/operators/access.ts';
import type { Operator } from '../../auth/operators/operators.ts';

const SINGLE_SECRET_METHODS: ReadonlySet<string> = new Set([
  'secrets.set',
  'secrets.revert',
  'secrets.show',
  'secrets.remove',
]);

/**
 * Returns the grants that allow a call with this input. Each may be limited to some hosts.
 * @throws ControllerError `not_allowed` if there is none
 */
export function grantsForCall(operator: Operator, method: string, route: Route, input: unknown): readonly Grant[] {
  if (method === 'query.live') return grantsForQuery(operator, input as Input<'query.live'>);
  const grants = grantsFor(operator, method, route.access);
  // A command could print the artifact, which may be another host's backup.
  if (method === 'command.run' && (input as Input<'command.run'>).artifact && !mayDownloadBlobs(operator))
    throw new ControllerError('not_allowed', `${operator.name} is not allowed to copy files to hosts`, {
      hint: 'that passes through the artifact store, so it needs a token with --read-files and without --on',
    });
  if (method === 'runs.start' && refreshesLists(input as Input<'runs.start'>))
    return grantsFor({ ...operator, grants }, 'packages.refresh', route.access);
  if (APPROVING.has(method)) return approving(operator, grants);
  return SINGLE_SECRET_METHODS.has(method)
    ? withSecret(operator, grants, (input as Input<'secrets.show'>).name)
    : grants;
}

/** Unlike any other plan, this one runs a command that changes its hosts. */
const refreshesLists = ({ mode, intent }: Input<'runs.start'>): boolean =>
  mode === 'plan' && intent.is === 'patch' && intent.refresh === true;

function grantsForQuery(operator: Operator, { ask }: Input<'query.live'>): readonly Grant[] {
  const rules = rulesFor(ask);
  const grants = grantsFor(operator, 'query.live', rules.access, rules.what);
  if (rules.readsFiles) {
    const action = 'read files, journals or process arguments';
    return atLeastOne(grants.filter(readsFiles), operator, action, '--read-files');
  }
  const [secret] = ask.ask === 'redis' ? secretsIn(ask.password ?? '') : [];
  if (secret === undefined) return grants;
  // The host sends the password to whatever address the query names, and the reply may quote private settings.
  const reading = atLeastOne(grants.filter(readsFiles), operator, 'send a secret to a service', '--read-files');
  return withSecret(operator, reading, secret);
}

function approving({ name }: Operator, grants: readonly Grant[]): readonly Grant[] {
  if (!grants.some(mayApprove)) throw mayNotApprove(name);
  return grants.filter(mayApprove);
}

function withSecret(operator: Operator, grants: readonly Grant[], name: string): readonly Grant[] {
  const covering = grants.filter((grant) => coversSecret(grant, name));
  return atLeastOne(covering, operator, `use the secret ${name}`, '--secrets');
}

function atLeastOne(grants: readonly Grant[], { name }: Operator, action: string, option: string): readonly Grant[] {
  if (grants.length === 0) throw missingRight(name, action, option);
  return grants;
}
