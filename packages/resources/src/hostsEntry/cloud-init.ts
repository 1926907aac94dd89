import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import type { Host } from '../contract/host.ts';
import type { PlannedWrite } from '../contract/provider.ts';
import { textAt } from '../host/text-at.ts';

/**
 * Template from which cloud-init regenerates /etc/hosts on each boot, if enabled. The generated file mentions this
 * path.
 */
export const CLOUD_INIT_HOSTS_TEMPLATE = '/etc/cloud/templates/hosts.debian.tmpl';
const RHEL_TEMPLATE = '/etc/cloud/templates/hosts.redhat.tmpl';
export const templatePathFor = (hosts: string): string =>
  hosts.includes(RHEL_TEMPLATE) ? RHEL_TEMPLATE : CLOUD_INIT_HOSTS_TEMPLATE;
export const isManagedByCloudInit = (hosts: string): boolean => hosts.includes(templatePathFor(hosts));

/** Renders the template for the given hostname. */
export const filledIn = (template: string, hostname: string): string =>
  template.replaceAll(/\{\{ ?(?:hostname|fqdn) ?\}\}/g, hostname);

const isOwn = (name: string, hostname: string): boolean =>
  `${name.toLowerCase()}.`.startsWith(`${hostname.toLowerCase()}.`);

/**
 * Prepares the template for editing these names. If they include the host's own name, the placeholder line is replaced
 * by the matching lines of /etc/hosts.
 */
export function editableHostsTemplate(
  template: string,
  hosts: string,
  names: readonly string[],
  hostname: string,
): string {
  if (hostname === '' || !names.some((name) => isOwn(name, hostname))) return template;
  return template.replaceAll(/^([0-9a-fA-F.:]+)[ \t].*\{\{.*\n/gm, (_line, address: string) => {
    const lines = new RegExp(`^${address.replaceAll('.', '\\.')}[ \\t].*\\n`, 'gm');
    return (hosts.match(lines) ?? []).join('');
  });
}

/** Returns a warning for a `file` that changes /etc/hosts on a host where cloud-init regenerates it. */
export async function cloudInitWarnings(
  host: Host,
  { params: { path }, going }: PlannedWrite<{ readonly path: string }, unknown>,
): Promise<readonly DiagnosticText[]> {
  if (going || path !== '/etc/hosts' || !isManagedByCloudInit((await textAt(host, path)) ?? '')) return [];
  return [
    diagnostic(
      'change_not_durable',
      'cloud-init rewrites this file at each boot',
      'use `hostsEntry`, unless the role restores the file',
    ),
  ];
}
