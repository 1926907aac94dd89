import type { Client } from '../client/client.ts';

const FACTS = ['hostname', 'os', 'kernel', 'virtualisation', 'cpu', 'mem', 'disks', 'mounts', 'net', 'hardware'];

const groupName = (text: string): string => text.replace(/\W/g, '_');

/** Describes the enrolled hosts for the inventory plugin. Offline hosts are included, so that Ansible reports them. */
export async function fleetInventory(client: Client): Promise<{ readonly hosts: readonly object[] }> {
  const [rows, selected] = await Promise.all([
    client.call('hosts.list', {}),
    client.call('query', { where: '*', select: ['role', ...FACTS] }),
  ]);
  const values = new Map(selected.map((row) => [row.host, row.values]));
  const hosts = rows
    .filter(({ revoked }) => !revoked)
    .map(({ name, address, labels }) => {
      const { role, ...facts } = values.get(name) ?? {};
      const roles = [role ?? []].flat();
      const groups = [
        ...Object.entries(labels).map(([key, value]) => (value === 'yes' ? key : `${key}_${value}`)),
        ...roles.map((role) => `role_${role}`),
      ];
      const variables = {
        ansible_host: address,
        rolecall_labels: labels,
        rolecall_roles: roles,
        rolecall_facts: facts,
      };
      return { name, groups: groups.map(groupName), variables };
    });
  return { hosts };
}
