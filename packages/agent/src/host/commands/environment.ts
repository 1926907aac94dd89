import type { User } from '../accounts.ts';
import { PLAIN_ENVIRONMENT } from '../plain-environment.ts';

export { PLAIN_ENVIRONMENT };

/** Returns the environment for an interactive session, in which prompts and pagers stay enabled. */
export const interactiveEnvironment = (user: User): Readonly<Record<string, string>> => ({
  LANG: 'C.UTF-8',
  PATH: PLAIN_ENVIRONMENT.PATH ?? '',
  HOME: user.home,
  USER: user.name,
  LOGNAME: user.name,
  SHELL: user.shell,
});

/** Returns a command's environment: the base, then the user's variables, then the command's own. */
export const environmentFor = (
  user: User,
  own: Readonly<Record<string, string>> = {},
): Readonly<Record<string, string>> => ({
  ...PLAIN_ENVIRONMENT,
  DEBIAN_FRONTEND: 'noninteractive',
  HOME: user.home,
  USER: user.name,
  LOGNAME: user.name,
  SHELL: user.shell,
  ...own,
});
