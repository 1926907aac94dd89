import { type CommandOptions, type CommandResult, run } from '../machine/command.ts';
import { execInGuest } from '../vm/exec.ts';
import { requireLeader } from './leader.ts';
import type { HostPlace } from './place.ts';

/** The environment of a root login on the host. Nothing is inherited from the caller. */
export const ENVIRONMENT = [
  'HOME=/root',
  'TERM=dumb',
  'LANG=C.UTF-8',
  'PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
];

/**
 * Commands enter from outside with root's full capabilities, so drop the one that the host itself lacks (see boot.ts).
 */
const AS_THE_HOST = ['setpriv', '--bounding-set=-sys_time', '--inh-caps=-sys_time'];

/**
 * Returns the command line that runs `argv` inside a container, as root and in /root. Throws LabError `not-running` if the
 * host is down.
 */
export function insideCommand(host: HostPlace, argv: readonly string[]): readonly string[] {
  const leader = requireLeader(host);
  return [
    ...AS_THE_HOST,
    'nsenter',
    '-t',
    String(leader.pid),
    '-a',
    '--wdns=/root',
    'env',
    '-i',
    ...ENVIRONMENT,
    ...argv,
  ];
}

/** Runs `argv` inside the host and returns the result, regardless of the exit code. */
export async function execInside(
  host: HostPlace,
  argv: readonly string[],
  options: CommandOptions = {},
): Promise<CommandResult> {
  if (!host.vm) return run(insideCommand(host, argv), options);
  requireLeader(host);
  return execInGuest(host, ['env', '-i', '--chdir=/root', ...ENVIRONMENT, ...argv], options);
}
