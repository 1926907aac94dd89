import { assert, type Declared, programText, type RotatingLogin, rotatingLogin } from '@rolecall/roles';
import type { Params } from './params.ts';

const CHECK_LOGIN = programText(new URL('./check-login.sh', import.meta.url));

export const ROTATION = { secrets: ['databases.*.password', 'users.*.password'], loginOutput: 'logins' };

/** Returns the name with which each user logs in. It differs from the user's own name only during a rotation. */
export const loginsOf = (params: Params): Readonly<Record<string, string>> =>
  Object.fromEntries(
    [...Object.entries(params.databases), ...Object.entries(params.users)].flatMap(([name, { password }]) =>
      password === undefined ? [] : [[name, rotatingLogin(params, name, password).login]],
    ),
  );

/** Returns what must hold before a rotation continues. `hosts` are the host parts of the user's declared accounts. */
export function checkResources(
  user: string,
  hosts: readonly string[],
  check: RotatingLogin['check'],
): readonly Declared[] {
  if (check === undefined) return [];
  const { account, is } = check;
  const task = (...args: readonly string[]): string[] => ['sh', '-c', CHECK_LOGIN, 'check-login', ...args];
  if (is === 'idle') {
    const hint =
      'Restart these clients, and give their services `restartOn`. To lock them out instead, resume with --force.';
    return [assert(`${account} has no sessions`, { command: task(is, account), hint })];
  }
  return [
    assert(`no unlocked account is named ${account}`, {
      command: task(is, account),
      hint: 'Rename that account. A rotation sets the password of this name, and locks it afterwards.',
    }),
    assert(`no undeclared account of ${user} would keep the old password`, {
      command: task('declared', user, ...hosts),
      hint: 'Add its host to `clients`, or lock or drop the account.',
    }),
  ];
}
