import {
  assert,
  command,
  type Declared,
  postgresUser,
  programText,
  type RotatingLogin,
  refuse,
  rotatingLogin,
} from '@rolecall/roles';

import type { Common, Connection } from './params.ts';

const ACT_AS = programText(new URL('./act-as.sh', import.meta.url));
const CHECK_LOGIN = programText(new URL('./check-login.sh', import.meta.url));
const MAX_NAME_LENGTH = 63;

export const ROTATION = { secrets: ['databases.*.password', 'users.*.password'], loginOutput: 'logins' };

const accountsOf = (params: Common): readonly (readonly [string, RotatingLogin])[] =>
  [...Object.entries(params.databases), ...Object.entries(params.users)].flatMap(([name, { password }]) =>
    password === undefined ? [] : [[name, rotatingLogin(params, name, password)] as const],
  );

/** Returns the name with which each user logs in. It differs from the user's own name only during a rotation. */
export const loginsOf = (params: Common): Readonly<Record<string, string>> =>
  Object.fromEntries(accountsOf(params).map(([name, { login }]) => [name, login]));

function checkResources({ check }: RotatingLogin, server: Connection): readonly Declared[] {
  if (check === undefined) return [];
  const { account, is } = check;
  if (account.length > MAX_NAME_LENGTH) refuse(`the name ${account} is too long for PostgreSQL`, 'bad_params');
  const connection = 'port' in server ? `port=${server.port}` : `service=${server.service}`;
  const [requirement, hint] =
    is === 'available'
      ? [`no role is named ${account}`, 'Rename that role. A rotation creates and drops a role with this name.']
      : [
          `${account} has no sessions`,
          'Restart these clients, and give their services `restartOn`. To lock them out instead, resume with --force.',
        ];
  return [assert(requirement, { command: ['sh', '-c', CHECK_LOGIN, 'check-login', is, account, connection], hint })];
}

/** Returns the users. A role has only one password, so a rotation adds a temporary role that acts as the user. */
export const userResources = (params: Common, server: Connection): readonly Declared[] =>
  accountsOf(params).flatMap(([name, login]): readonly Declared[] => {
    const { password, temporary } = login;
    const checks = checkResources(login, server);
    const user = postgresUser(name, { password, server });
    if (temporary === undefined) return [...checks, user];
    const task = (action: string) => ['sh', '-c', ACT_AS, 'act-as', action, temporary.name, name];
    return [
      ...checks,
      user,
      postgresUser(temporary.name, { password: temporary.password, server, remove: 'always' }),
      command(`let ${temporary.name} act as ${name}`, {
        argv: task('set'),
        unless: task('check'),
        user: 'postgres',
        environment: 'port' in server ? { PGPORT: `${server.port}` } : { PGSERVICE: server.service },
      }),
    ];
  });

/** Repeats each line of pg_hba.conf that names a user for that user's temporary role. */
export function withTemporaryLogins(params: Common, lines: readonly string[]): readonly string[] {
  const accounts = new Map(accountsOf(params));
  return lines.flatMap((line) => {
    const [, before, users = '', after] = /^(\s*\w+\s+\S+\s+)(\S+)(.*)$/.exec(line) ?? [];
    const temporary = users.split(',').flatMap((user) => accounts.get(user.replaceAll('"', ''))?.temporary ?? []);
    return [line, ...temporary.map(({ name }) => `${before}"${name}"${after}`)];
  });
}
