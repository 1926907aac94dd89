import { isDict, textOf } from '../jinja/values.ts';
import type { ModuleContext } from './module.ts';
import { isGiven, type ModuleParams, text } from './values.ts';

/** Ansible lets a task run for as long as it takes, whereas a command has five minutes by default. */
export const NO_TIMEOUT_SECONDS = 86_400;

/** Only the host knows the user's login group. GNU's chown selects it for a trailing colon, but uutils' does not. */
const SET_OWNER = 'group=$(id -g -- "$1") && "$(command -v gnuchown || echo chown)" -h -- "$1:$group" "$2"';

export function environmentOf({ environment }: ModuleParams): Record<string, string> {
  const entries = Object.entries(isDict(environment) ? environment : {}).filter(([, value]) => isGiven(value));
  return Object.fromEntries(entries.map(([name, value]) => [name, textOf(value)]));
}

/**
 * Wraps `add` so that resources follow the task's user, environment and timeout. The agent writes files as root, so
 * the wrapper gives them the owner that they would have if the user had written them.
 */
export function asTaskUser(add: ModuleContext['add'], options: ModuleParams): ModuleContext['add'] {
  const user = text(options, 'become_user');
  const timeoutMs = (Number(text(options, 'timeout')) || NO_TIMEOUT_SECONDS) * 1000;
  return (kind, key, params = {}) => {
    if (kind === 'command' || kind === 'ansible.module') {
      const environment = { ...environmentOf(options), ...environmentOf(params) };
      return add(kind, key, {
        timeoutMs,
        ...(user === undefined ? {} : { user }),
        ...params,
        ...(Object.keys(environment).length === 0 ? {} : { environment }),
      });
    }
    if (user === undefined) return add(kind, key, params);
    if (kind === 'directory') {
      const mode = typeof params.mode === 'number' ? ['-m', params.mode.toString(8)] : [];
      const argv = ['mkdir', '-p', ...mode, '--', key];
      add('command', `create ${key} as ${user}`.slice(-190), { argv, creates: key, user });
    }
    // The agent only writes a file into a user's directory if the file belongs to that user.
    if (!add(kind, key, kind === 'file' ? { owner: user, ...params } : params)) return false;
    if ((kind !== 'file' && kind !== 'link') || params.group !== undefined) return true;
    return add('command', `give ${key} to ${user}`.slice(-190), {
      argv: ['sh', '-c', SET_OWNER, 'chown', String(params.owner ?? user), key],
      runOn: [`${kind}:${key}`],
      onInterrupted: 'rerun',
      // As root, this could be redirected through a link that the user puts into the path.
      ...(kind === 'file' ? { user } : {}),
    });
  };
}
