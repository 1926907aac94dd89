import { ResourceError } from '../../contract/error.ts';
import type { Command, Completed, Host } from '../../contract/host.ts';
import { commandFailed, succeeded } from '../../host/checked.ts';
import { pause } from '../../host/pause.ts';
import { textOf } from '../../host/regular-file.ts';

/** How long to wait for the dpkg lock, in ms. unattended-upgrades can hold it for minutes after boot. */
const LOCK_WAIT = 600_000;
/**
 * Intervals in ms for polling the lock holder, and for retrying while it is alive (it may release the lock before it
 * exits).
 */
const POLL_INTERVAL = 1_000;
const RETRY_INTERVAL = 15_000;
/** Time in ms after which apt is reported as slow. It is never killed. */
const SLOW_AFTER = 1_800_000;

const ENVIRONMENT = { NEEDRESTART_MODE: 'l', APT_LISTCHANGES_FRONTEND: 'none' };

/**
 * Matches apt's `held by process 12 (apt-get)`, dpkg's `locked by another process with pid 12` and, since Debian 13,
 * `by apt process with pid 12`.
 */
const HOLDER = /(?:held by process|process with pid) (\d+)(?: \(([^)]*)\))?/;
const LOCKED = /Could not get lock|lock was locked by|Unable to acquire the dpkg frontend lock/;

interface Holder {
  readonly pid: string | undefined;
  readonly name: string | undefined;
}

async function holderOf(host: Host, { stderr }: Completed): Promise<Holder | undefined> {
  if (!LOCKED.test(stderr)) return undefined;
  const [, pid, named] = HOLDER.exec(stderr) ?? [];
  const comm = pid === undefined ? undefined : await textOf(host, `/proc/${pid}/comm`);
  return { pid, name: comm?.trim() ?? named };
}

/** Waits until the lock holder exits or it is time to retry. Returns the time waited, in ms. */
async function waitFor(host: Host, { pid }: Holder): Promise<number> {
  let waited = 0;
  do {
    await pause(host, POLL_INTERVAL);
    waited += POLL_INTERVAL;
  } while (waited < RETRY_INTERVAL && pid !== undefined && (await host.stat(`/proc/${pid}`)) !== undefined);
  return waited;
}

function lockHeld(what: string, command: Command, { pid, name }: Holder): ResourceError {
  const holder = pid === undefined ? 'another program' : `${name ?? 'a program'} (process ${pid})`;
  return new ResourceError('package_lock', `${what}: ${holder} has held the dpkg lock for more than 10 minutes.`, {
    command: command.argv,
    concerns: 'all',
    hint:
      pid === undefined
        ? 'Wait until it has finished, then apply again.'
        : `Check what process ${pid} is doing, and apply again when it has finished.`,
  });
}

/**
 * Runs apt or dpkg, retrying for up to 10 minutes while another process holds the lock. The caller must check the exit
 * status. `what` is the prefix for error messages. A function is called for the command before each attempt.
 */
export async function runWithLock(
  host: Host,
  what: string,
  next: Command | (() => Promise<Command>),
): Promise<Completed> {
  for (let waited = 0; ;) {
    const command = typeof next === 'function' ? await next() : next;
    const completed = await host.run(command);
    const holder = succeeded(completed) ? undefined : await holderOf(host, completed);
    if (holder === undefined) return completed;
    if (waited >= LOCK_WAIT) throw lockHeld(what, command, holder);
    waited += await waitFor(host, holder);
  }
}

/**
 * Builds a command that modifies packages. It is never interrupted, and service restarts are left to the declared
 * resources.
 */
export const uninterruptible = (argv: readonly string[], bind?: Readonly<Record<string, string>>): Command => ({
  argv,
  environment: ENVIRONMENT,
  timeoutMs: SLOW_AFTER,
  uninterruptible: true,
  bind,
});

/** Refreshes apt's package lists. apt only warns about an unreachable repository, so return that warning. */
export async function updateLists(host: Host, what: string): Promise<string | undefined> {
  const command: Command = { argv: ['apt-get', 'update', '-q'], environment: ENVIRONMENT, timeoutMs: LOCK_WAIT };
  const completed = await runWithLock(host, what, command);
  if (succeeded(completed)) return /^W: (Failed to fetch .{0,300})/m.exec(completed.stderr)?.[1];
  const hint = 'Check the sources in /etc/apt, and that this host can reach them.';
  throw commandFailed(`${what}: the package lists could not be refreshed`, command.argv, completed, hint);
}

/**
 * Refreshes only the repositories in one sources file, at any path, and keeps all other lists. An unreachable or
 * untrusted repository is an error here, although apt often only warns.
 */
export async function updateSource(host: Host, what: string, path: string): Promise<void> {
  const options = [
    `Dir::Etc::sourcelist=${path}`,
    'Dir::Etc::sourceparts=-',
    'APT::Get::List-Cleanup=0',
    'APT::Update::Error-Mode=any',
  ];
  const argv = ['apt-get', 'update', '-q', ...options.flatMap((option) => ['-o', option])];
  const completed = await runWithLock(host, what, { argv, environment: ENVIRONMENT, timeoutMs: LOCK_WAIT });
  if (succeeded(completed) && !/^(W|E): /m.test(completed.stderr)) return;
  throw commandFailed(what, argv, completed, 'Check its URL, its suites and its signing key.');
}

/** Completes an interrupted dpkg run, if there was one. Returns an error if some packages could not be configured. */
export async function completeInterrupted(
  host: Host,
  what: string,
  bind?: Command['bind'],
): Promise<ResourceError | undefined> {
  const audit = await host.query(['dpkg', '--audit']);
  if (audit.stdout.trim() === '' && succeeded(audit)) return undefined;
  const command = uninterruptible(['dpkg', '--configure', '-a', '--force-confdef', '--force-confold'], bind);
  const completed = await runWithLock(host, what, command);
  if (succeeded(completed)) return undefined;
  const hint =
    'A package on this host is only half installed. Run "dpkg --audit" there, repair the package or declare it absent, and apply again.';
  return commandFailed(`${what}: an interrupted installation could not be completed`, command.argv, completed, hint);
}
