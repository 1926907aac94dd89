import type { Command, Completed, Host, PendingRestart } from '@rolecall/resources';
import { ResourceError } from '@rolecall/resources/error';
import { codeOf } from '../../error.ts';
import type { Accounts } from '../../host/accounts.ts';
import { effectsWith } from '../../host/host.ts';
import { query } from '../../host/query.ts';

/**
 * Returns a `Host` for use inside the copy. Commands run as direct children, so their effects disappear with it.
 *
 * The copy has no systemd: systemctl queries return empty output and actions are treated as successful. Only `enable`
 * and `disable` really run, because they just change symlinks.
 *
 * A validator may need something that was not simulated, so a file that it rejects is reported, and written anyway.
 */
export function directHost(accounts: Accounts, onInvalid: (error: unknown) => void): Host {
  const runOne = async (
    original: readonly string[],
    { timeoutMs, environment, input }: Command,
  ): Promise<Completed> => {
    const argv = adaptToCopy(original);
    if (argv === undefined) return DONE;
    return query(argv, timeoutMs, { DEBIAN_FRONTEND: 'noninteractive', ...environment }, input);
  };
  const run = async (command: Command): Promise<Completed> => {
    let completed = await runOne(command.argv, command);
    for (const [index, argv] of (command.next ?? []).entries()) {
      if (completed.exitCode !== 0) break;
      completed = { ...(await runOne(argv, command)), reached: index + 1 };
    }
    return completed;
  };
  // Without `writeFiles`, every file goes through `writeFile` below.
  const { writeFiles: _, ...effects } = effectsWith(accounts, run);
  const writeFile: Host['writeFile'] = async (path, file) => {
    try {
      await effects.writeFile(path, file);
    } catch (thrown) {
      if (codeOf(thrown) !== 'invalid_content') throw thrown;
      onInvalid(thrown);
      await effects.writeFile(path, { ...file, validate: undefined });
    }
  };
  return {
    ...effects,
    writeFile,
    query: async (argv, as) => (isSystemctl(argv) ? DONE : effects.query(argv, as)),
    unpack: () =>
      Promise.reject(new ResourceError('not_on_a_copy', 'artifacts are not downloaded during a simulation')),
    owed: async (): Promise<readonly PendingRestart[]> => [],
    settle: async () => {},
  };
}

const isSystemctl = ([program]: readonly string[]): boolean => program === 'systemctl';

/**
 * Adapts `argv` to the copy. Returns undefined if the command needs a running systemd. With `--root`, systemctl only
 * touches files.
 */
function adaptToCopy(argv: readonly string[]): readonly string[] | undefined {
  if (!isSystemctl(argv)) return argv;
  const [, subcommand = '', ...args] = argv;
  if (subcommand !== 'enable' && subcommand !== 'disable') return undefined;
  return ['systemctl', '--root=/', subcommand, ...args.filter((arg) => arg !== '--now')];
}

const DONE: Completed = { exitCode: 0, signal: null, timedOut: false, stdout: '', stderr: '' };
