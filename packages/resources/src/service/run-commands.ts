import { ResourceError } from '../contract/error.ts';
import type { Completed, Host } from '../contract/host.ts';
import { commandFailed, lastLines, succeeded } from '../host/checked.ts';
import { unitName } from '../host/unit-name.ts';
import type { ServiceParams } from './resource.ts';
import { serviceFailed } from './watch.ts';

/** Timeout in ms. systemd aborts a start after 90 s by default, but some units allow longer. */
export const SERVICE_TIMEOUT_MS = 900_000;

/** A systemctl call or custom reload command for a service. `brings` is the state expected afterwards. */
export interface ServiceCommand {
  readonly params: ServiceParams;
  readonly argv: readonly string[];
  readonly brings: 'up' | 'enabled' | 'enabled and up' | 'masked' | 'nothing';
}

/** Number of commands that completed, and the error that stopped the rest. */
export interface ServiceCommandsResult {
  readonly done: number;
  readonly refused?: ResourceError;
}

/** Returns the command that lifts a mask. One made with `--runtime` needs that flag again. */
export const unmask = (params: ServiceParams, isTemporary: boolean): ServiceCommand => ({
  params,
  argv: ['systemctl', 'unmask', ...(isTemporary ? ['--runtime'] : []), unitName(params.name)],
  brings: 'nothing',
});

const RELOAD = ['systemctl', 'daemon-reload'] as const;

const enables = ({ brings }: ServiceCommand): boolean => brings === 'enabled' || brings === 'enabled and up';
export const bringsUp = ({ brings }: ServiceCommand): boolean => brings === 'up' || brings === 'enabled and up';

/**
 * Runs all commands in one unit, stopping at the first failure. Each `enable` normally triggers a daemon reload, which
 * is slower than a start, so several of them share a single reload, even after a failure.
 */
export async function runServiceCommands(host: Host, acts: readonly ServiceCommand[]): Promise<ServiceCommandsResult> {
  const reloadOnce = acts.filter(enables).length > 1;
  const commands = acts.map((act) => (reloadOnce && enables(act) ? withoutReload(act) : act.argv));
  const [first, ...next] = reloadOnce ? [...commands, RELOAD] : commands;
  if (first === undefined) return { done: 0 };
  const more = next.length === 0 ? {} : { next };
  const completed = await host.run({ argv: first, ...more, timeoutMs: SERVICE_TIMEOUT_MS * (1 + next.length) });
  if (succeeded(completed)) return { done: acts.length };
  const done = completed.reached ?? 0;
  const failed = acts[done];
  if (failed === undefined) return { done, refused: reloadFailed(acts, completed) };
  const refused = await errorFor(host, failed, completed);
  // Ignore a failed reload, because the original error matters more and the next unit change reloads anyway.
  if (reloadOnce && acts.slice(0, bringsUp(failed) ? done + 1 : done).some(enables))
    await host.run({ argv: RELOAD, timeoutMs: SERVICE_TIMEOUT_MS });
  return { done, refused };
}

const withoutReload = ({ argv }: ServiceCommand): readonly string[] => argv.toSpliced(2, 0, '--no-reload');

async function errorFor(host: Host, failed: ServiceCommand, completed: Completed): Promise<ResourceError> {
  const { params, argv, brings } = failed;
  if (brings === 'masked') {
    const hint = `systemd cannot mask a unit whose file is in /etc/systemd/system. Remove that file, or leave ${params.name} stopped and disabled.`;
    return commandFailed(`${params.name} could not be masked`, argv, completed, hint, [params]);
  }
  // The unit's journal does not have the output of a custom reload command.
  if (argv === params.reloadCommand && argv[0] !== 'systemctl' && lastLines(completed).length > 0) {
    return new ResourceError('service_failed', `${argv.join(' ')} failed.`, {
      command: argv,
      lastLines: lastLines(completed),
      concerns: [params],
      hint: `See also "journalctl -u ${params.name}" on the host. The reload stays pending.`,
    });
  }
  const enableFailed = brings === 'enabled' || (brings === 'enabled and up' && !(await canBeEnabled(host, failed)));
  if (!enableFailed) return serviceFailed(host, `${argv.join(' ')} failed.`, failed);
  return commandFailed(`${params.name} could not be ${argv[1]}d`, argv, completed, undefined, [params]);
}

/**
 * Determines which half of `enable --now` failed by repeating the enable. The unit's state is not reliable, because a
 * failed `enable` may leave some links.
 */
async function canBeEnabled(host: Host, { argv }: ServiceCommand): Promise<boolean> {
  const enable = argv.map((arg) => (arg === '--now' ? '--no-reload' : arg));
  return succeeded(await host.run({ argv: enable, timeoutMs: SERVICE_TIMEOUT_MS }));
}

const reloadFailed = (acts: readonly ServiceCommand[], completed: Completed): ResourceError =>
  commandFailed(
    'systemctl daemon-reload failed after services were enabled or disabled',
    RELOAD,
    completed,
    undefined,
    acts.filter(enables).map(({ params }) => params),
  );
