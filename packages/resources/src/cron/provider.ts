import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import { readAccounts } from '../host/accounts.ts';
import { isRhel } from '../host/family.ts';
import { cronPath } from '../host/locations.ts';
import { ownFile } from '../host/own-file.ts';
import { findDaemonProblem } from './daemon.ts';
import type { CronParams } from './resource.ts';

/** cron just strips the quotes. It has no escaping or expansion. */
const quoted = (value: string): string => (value.includes('"') ? `'${value}'` : `"${value}"`);

const commandOf = ({ command }: CronParams): string => command.replaceAll('%', '\\%');
const variablesOf = ({ environment = {} }: CronParams): readonly string[] =>
  Object.entries(environment).map(([name, value]) => `${name}=${quoted(value)}`);

function contentOf(params: CronParams): string {
  const job = `${params.schedule} ${params.user} ${commandOf(params)}`;
  return ['# Written by Rolecall.', ...variablesOf(params), job, ''].join('\n');
}

/** Debian's own daemon. Others, such as cronie, have another name and accept longer lines. */
const DEBIAN_CRON = '/usr/sbin/cron';
const MAX_LINE_BYTES = 998;

/** Returns a message if cron would ignore the file because the command or a variable is too long. */
async function findOverlong(host: Host, params: CronParams): Promise<DiagnosticText | undefined> {
  const isOverlong = (text: string): boolean => Buffer.byteLength(text) > MAX_LINE_BYTES;
  const what = isOverlong(commandOf(params)) ? 'its command' : variablesOf(params).find(isOverlong)?.split('=')[0];
  if (what === undefined || (await host.stat(DEBIAN_CRON)) === undefined) return undefined;
  return diagnostic(
    'job_never_runs',
    `cron ignores ${params.name}, because ${what} is longer than ${MAX_LINE_BYTES} bytes`,
    'move it into a script',
  );
}

const userExists = async (host: Host, user: string): Promise<boolean> =>
  (await readAccounts(host)).some((account) => account.name === user);

async function refuseUnknownUser(host: Host, { name, user }: CronParams): Promise<void> {
  if (await userExists(host, user)) return;
  throw new ResourceError('no_user', `cron would ignore ${name}: user ${user} does not exist.`, {
    hint: `Declare user('${user}') before it.`,
  });
}

/** Every cron daemon that reads /etc/cron.d provides this program. */
const CRONTAB = '/usr/bin/crontab';

async function findProblems(host: Host, params: CronParams): Promise<readonly DiagnosticText[]> {
  if ((await host.stat(CRONTAB)) === undefined)
    return [
      diagnostic(
        'job_never_runs',
        'cron is not installed, so this job never runs',
        `declare pkg('${(await isRhel(host)) ? 'cronie' : 'cron'}')`,
      ),
    ];
  // The user of a new job may be created by the same apply.
  if (!(await userExists(host, params.user)) && (await host.stat(cronPath(params))) !== undefined)
    return [
      diagnostic(
        'job_never_runs',
        `cron ignores this job while user ${params.user} does not exist`,
        `declare user('${params.user}') before it`,
      ),
    ];
  const problem = (await findOverlong(host, params)) ?? (await findDaemonProblem(host));
  return problem === undefined ? [] : [problem];
}

/** Manages one file in /etc/cron.d per command. */
export const cronProvider = ownFile<CronParams>({
  path: cronPath,
  content: contentOf,
  mode: 0o600,
  needs: { path: CRONTAB, packageName: 'cron' },
  problems: findProblems,
  async refuse(host, params) {
    await refuseUnknownUser(host, params);
    const overlong = await findOverlong(host, params);
    if (overlong !== undefined) throw new ResourceError('line_too_long', `${overlong}.`);
  },
});
