import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import type { Client } from '../client/client.ts';

const FACTS = ['hostname', 'os', 'kernel', 'virtualisation', 'cpu', 'mem', 'disks', 'mounts', 'net', 'hardware'];

/** Describes the enrolled hosts for the inventory plugin. Offline hosts are included, so that Ansible reports them. */
export async function fleetInventory(
  client: Pick<Client, 'call'>,
  warn: (text: DiagnosticText) => void,
): Promise<{ readonly hosts: readonly object[] }> {
  const [rows, selected] = await Promise.all([
    client.call('hosts.list', {}),
    client.call('query', { where: '*', select: ['role', ...FACTS] }),
  ]);
  const values = new Map(selected.map((row) => [row.host, row.values]));
  const origins = new Map<string, string>();
  const groupOf = (text: string, origin: string): string => {
    const group = text.replace(/\W/g, '_');
    const first = origins.get(group) ?? origin;
    if (first !== origin)
      warn(diagnostic('group_name_clash', `the group ${group} has the hosts of both ${first} and ${origin}`));
    origins.set(group, first);
    return group;
  };
  const hosts = rows
    .filter(({ revoked }) => !revoked)
    .map(({ name, address, labels }) => {
      const { role, ...facts } = values.get(name) ?? {};
      const roles = [role ?? []].flat();
      const groups = [
        ...Object.entries(labels).map(([key, value]) =>
          groupOf(value === 'yes' ? key : `${key}_${value}`, `the label ${key}=${value}`),
        ),
        ...roles.map((role) => groupOf(`role_${role}`, `the role ${role}`)),
      ];
      const variables = {
        ansible_host: address,
        rolecall_labels: labels,
        rolecall_roles: roles,
        rolecall_facts: facts,
      };
      return { name, groups, variables };
    });
  return { hosts };
}
