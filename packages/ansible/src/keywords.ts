import { type Dict, isDict, isList } from './jinja/values.ts';
import { type ModuleParams, text, yes } from './modules/values.ts';
import { Implied, type Variables } from './variables.ts';

/** Keywords that tasks inherit from their play, role, block or import. Jinja in them is evaluated for each task. */
export interface Keywords {
  /** Jinja conditions, all of which must hold. */
  readonly when?: readonly string[];
  readonly become?: unknown;
  readonly become_user?: unknown;
  readonly remote_user?: unknown;
  /** Only valid inside `t.delegate`. */
  readonly delegate_to?: unknown;
  readonly environment?: unknown;
  readonly ignore_errors?: unknown;
  /** Hides the arguments and output of host tasks. */
  readonly no_log?: unknown;
  readonly notify?: unknown;
  readonly run_once?: unknown;
  /** In seconds. */
  readonly timeout?: unknown;
}

/** Returns a task's effective keywords. The innermost value wins, except that environments are merged. */
export function inherit(
  levels: readonly Keywords[],
  own: ModuleParams,
  variables: Variables,
  withUser = true,
): ModuleParams {
  const { when: _, environment: __, ...inherited }: Dict = Object.assign({}, ...levels);
  const missing = Object.entries(inherited).filter(([name]) => own[name] === undefined);
  const environments = [...levels.map(({ environment }) => variables.fill(environment)), own.environment]
    .flatMap((environment) => (isList(environment) ? environment : [environment]))
    .filter(isDict);
  const merged = {
    ...(variables.fill(Object.fromEntries(missing)) as Dict),
    ...own,
    environment: Object.assign({}, ...environments),
  };
  return withUser ? { ...merged, become_user: userOf(merged, variables) } : merged;
}

/** Only the variables that matter are read, because the others may be unknown until the task runs. */
function withVariables(keywords: ModuleParams, variables: Variables, ...names: readonly string[]): ModuleParams {
  const isSet = (name: string) => !(variables.raw(name) instanceof Implied);
  return { ...keywords, ...Object.fromEntries(names.filter(isSet).map((name) => [name, variables.get(name)])) };
}

const LOGIN_VARIABLES = ['ansible_ssh_user', 'ansible_user'];

export const loginUserOf = (keywords: ModuleParams, variables: Variables): string | undefined =>
  text(withVariables(keywords, variables, ...LOGIN_VARIABLES), ...LOGIN_VARIABLES, 'remote_user');

/**
 * Returns the user that runs a task, or undefined for root. As in Ansible, connection variables override keywords, and
 * `become_user` has no effect without `become`.
 */
function userOf(keywords: ModuleParams, variables: Variables): string | undefined {
  const user = yes(withVariables(keywords, variables, 'ansible_become'), 'ansible_become', 'become')
    ? text(withVariables(keywords, variables, 'ansible_become_user'), 'ansible_become_user', 'become_user')
    : loginUserOf(keywords, variables);
  return user === 'root' ? undefined : user;
}

/** Ansible also exposes a play's `remote_user` as variables. Unlike inventory variables, they override no keyword. */
export const loginVariables = (user: unknown): Dict => ({
  ansible_user: new Implied(user),
  ansible_ssh_user: new Implied(user),
});
