import { loopKeyword } from './loop.ts';
import type { Task } from './read-task.ts';

/** The values that `reboot` supports. The agent reconnects automatically, and Ansible rounds the first delay down to minutes. */
const REBOOT_ARGUMENTS: Readonly<Record<string, RegExp>> = {
  msg: /^/,
  connect_timeout: /^/,
  reboot_timeout: /^/,
  pre_reboot_delay: /^[0-5]?\d$/,
  post_reboot_delay: /^[0-4]?\d?\d$/,
  test_command: /^(whoami|uptime)$/,
};

export function rebootReason({ given, keywords }: Task): string | undefined {
  const name =
    loopKeyword(keywords) ?? Object.keys(given).find((key) => !REBOOT_ARGUMENTS[key]?.test(String(given[key])));
  return name && `\`${name}\` of reboot`;
}

export const REBOOT_TIMEOUT = '`reboot_timeout` does not apply: the run waits ten minutes for the host';

export const hasOwnTimeout = ({ given }: Task): boolean => String(given.reboot_timeout ?? 600) !== '600';
