import { POLICY_RC_D } from '@rolecall/resources/providers';
import { Accounts } from './accounts.ts';
import { openBoot } from './boot.ts';
import { openCommands } from './commands/commands.ts';
import type { Folders } from './commands/paths.ts';
import type { RunnerArgv } from './commands/unit.ts';
import type { Commands, HostFor } from './contract.ts';
import { createHost, type HostOptions } from './host.ts';
import { openPendingRestarts, type PendingRestarts } from './pending-restarts.ts';
import { installPolicy } from './policy.ts';

export interface HostSystemOptions {
  readonly folders: Folders;
  readonly runner: RunnerArgv;
  readonly agent: HostOptions['agent'];
}

/** Everything that the agent needs from its host. */
export interface HostSystem {
  readonly hostFor: HostFor;
  readonly commands: Commands;
  readonly restartLedger: PendingRestarts;
}

/** Opens the local host and recovers a previous agent's state. Must run as root. */
export async function openHost({ folders, runner, agent }: HostSystemOptions): Promise<HostSystem> {
  // Package installations mount it over `/usr/sbin/policy-rc.d` for one command. The local demo installs none, and must
  // not write to /opt.
  if (process.env.ROLECALL_UNPRIVILEGED === undefined) installPolicy(POLICY_RC_D);
  const [accounts, boot] = [new Accounts(), openBoot()];
  const commands = await openCommands({ folders, runner, accounts, boot });
  const restartLedger = openPendingRestarts({ folder: folders.state, boot });
  return { hostFor: createHost({ accounts, commands, restartLedger, agent }), commands, restartLedger };
}
