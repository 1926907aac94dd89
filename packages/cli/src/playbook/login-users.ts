import { execFileSync } from 'node:child_process';
import { userInfo } from 'node:os';
import type { LoadedProject } from '@rolecall/ansible/convert';
import { type ConnectionSettings, readInventory } from '@rolecall/ansible/inventory';
import { each } from './arguments.ts';
import type { PlaybookOptions } from './options.ts';

const TIMEOUT_MS = 30_000;

/** `ssh -G` only prints the configuration. */
function sshUserFor({ address, sshArgs }: ConnectionSettings, { sshConfig }: PlaybookOptions): string | undefined {
  const args = ['-G', '-T', ...sshArgs, ...each('-F', sshConfig), '--', address];
  return /^user (.+)$/m.exec(execFileSync('ssh', args, { encoding: 'utf8', timeout: TIMEOUT_MS }))?.[1];
}

function loginUsers(
  { plays, hosts, inventories }: LoadedProject,
  options: PlaybookOptions,
): readonly (string | undefined)[] {
  if (options.local) return [userInfo().username];
  const open = new Set(plays.flatMap((play) => play.hosts));
  for (const { name, vars } of hosts) if (vars.ansible_user ?? vars.ansible_ssh_user) open.delete(name);
  if (!options.ssh || open.size === 0 || hosts.length === 0) return [];
  return readInventory({ inventories, vaultPasswordFile: options.vaultPasswordFile, moreArgs: options.inventoryArgs })
    .hosts.filter(({ inventoryName }) => open.has(inventoryName))
    .map((host) => ('error' in host ? undefined : sshUserFor(host.settings, options)));
}

/**
 * Tasks without `become` run as the user that logs in, which Ansible may leave to SSH. Adds that user to the project if
 * it is the same for all such hosts.
 */
export function withLoginUser(project: LoadedProject, options: PlaybookOptions): LoadedProject {
  if (project.settings.some(({ name }) => name === 'DEFAULT_REMOTE_USER')) return project;
  const [value, ...others] = loginUsers(project, options);
  if (value === undefined || others.some((user) => user !== value)) return project;
  return { ...project, loginUser: value };
}
