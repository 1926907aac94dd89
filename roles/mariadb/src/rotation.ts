import { rotatingLogin } from '@rolecall/roles';
import type { Params } from './params.ts';

export const ROTATION = { secrets: ['databases.*.password', 'users.*.password'], loginOutput: 'logins' };

/** Returns the name with which each user logs in. It differs from the user's own name only during a rotation. */
export const loginsOf = (params: Params): Readonly<Record<string, string>> =>
  Object.fromEntries(
    [...Object.entries(params.databases), ...Object.entries(params.users)].flatMap(([name, { password }]) =>
      password === undefined ? [] : [[name, rotatingLogin(params, name, password).login]],
    ),
  );
