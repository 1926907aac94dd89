import { execFile } from 'node:child_process';
import { existsSync, globSync, readFileSync } from 'node:fs';
import { promisify } from 'node:util';

/** Node raises its soft limit on open files, which sshd leaves at systemd's default. */
const AS_SSHD = '--nofile=1024:';
const PRLIMIT = '/usr/bin/prlimit';
/** Core dumps stay disabled, because they could contain secrets. */
const LIMIT_LINE = /^[ \t]*[^#\s]+[ \t]+\S+[ \t]+(?!core\b)\w/m;

const hasLimits = (): boolean =>
  ['/etc/security/limits.conf', ...globSync('/etc/security/limits.d/*.conf')].some(
    (path) => existsSync(path) && LIMIT_LINE.test(readFileSync(path, 'utf8')),
  );

/** Returns the command prefix that sets a login's resource limits. PAM logs each session, so it is only asked if needed. */
export async function limitsOf(user: string): Promise<readonly string[]> {
  if (process.getuid?.() !== 0 || !hasLimits()) return [PRLIMIT, AS_SSHD, '--'];
  const list = [PRLIMIT, '--raw', '--noheadings', '--output=RESOURCE,SOFT,HARD'];
  const { stdout } = await promisify(execFile)(PRLIMIT, [AS_SSHD, '/sbin/runuser', '-u', user, '--', ...list], {
    timeout: 15_000,
    env: {},
  });
  const limits = [...stdout.toLowerCase().matchAll(/^(?!core )(\w+) (\d+|unlimited) (\d+|unlimited)$/gm)];
  return [PRLIMIT, ...limits.map(([, name, soft, hard]) => `--${name}=${soft}:${hard}`), '--'];
}
