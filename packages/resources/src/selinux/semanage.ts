import type { Host } from '../contract/host.ts';
import { commandFailed, succeeded } from '../host/checked.ts';
import { changePolicy, SELINUX_HINT, SELINUX_TIMEOUT_MS } from './local-setting.ts';

/** Adds or modifies an entry. Before version 3.6, `--add` fails if the policy or the store already has it. */
export async function define(
  host: Host,
  what: string,
  subject: 'port' | 'fcontext',
  args: readonly string[],
): Promise<void> {
  const argv = ['semanage', subject, '--add', ...args];
  const completed = await host.run({ argv, timeoutMs: SELINUX_TIMEOUT_MS });
  if (succeeded(completed)) return;
  if (!completed.stderr.includes('already defined')) throw commandFailed(what, argv, completed, SELINUX_HINT);
  await changePolicy(host, what, ['semanage', subject, '--modify', ...args]);
}
