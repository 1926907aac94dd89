import { execFile } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { parseEnv, promisify } from 'node:util';
import { limitsOf } from './limits.ts';

export interface Login {
  readonly argv: readonly string[];
  readonly uid: number;
  readonly cwd: string;
  readonly env: NodeJS.ProcessEnv;
}

const PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';
/** An SSH session gets its proxy settings and locale from these. */
const ENVIRONMENT_FILES = ['/etc/environment', '/etc/locale.conf', '/etc/default/locale'];
const GETENT_NOT_FOUND = 2;

/** Describes how sshd would run a command. Nothing is cached, because an earlier task may have changed the account. */
export async function loginOf(user: string, command: string): Promise<Login> {
  const { stdout } = await promisify(execFile)('getent', ['passwd', '--', user], { timeout: 15_000 }).catch((error) => {
    throw error.code === GETENT_NOT_FOUND ? new Error(`the remote user "${user}" does not exist`) : error;
  });
  const [name, , uid, gid, , home = '/', listedShell] = stdout.trimEnd().split(':');
  const shell = listedShell || '/bin/sh';
  const env: NodeJS.ProcessEnv = { PATH, HOME: home, USER: name, LOGNAME: name, SHELL: shell };
  for (const file of ENVIRONMENT_FILES.filter(existsSync)) Object.assign(env, parseEnv(readFileSync(file, 'utf8')));
  if (existsSync(`/run/user/${uid}`)) env.XDG_RUNTIME_DIR = `/run/user/${uid}`;
  const asUser =
    process.getuid?.() === 0 ? ['/usr/bin/setpriv', `--reuid=${uid}`, `--regid=${gid}`, '--init-groups', '--'] : [];
  if (asUser.length === 0 && Number(uid) !== process.getuid?.()) throw new Error(`only root can log in as "${user}"`);
  return {
    argv: [...(await limitsOf(user)), ...asUser, shell, '-c', command],
    uid: Number(uid),
    cwd: existsSync(home) ? home : '/',
    env,
  };
}
