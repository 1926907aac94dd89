import {
  assert,
  type Declared,
  type HostContext,
  programText,
  refuse,
  rhelScript,
  selinuxBoolean,
  selinuxPort,
  withSelinux,
} from '@rolecall/roles';
import { portsOf } from './listeners.ts';
import type { Params } from './params.ts';

/** The policy already lets web servers listen on these. */
const WEB_PORTS = [80, 81, 443, 488, 8008, 8009, 8080, 8443, 9000];

/** RHEL's nginx.conf includes conf.d before its own server, so the first site there becomes the default. */
const KEEPS_DEFAULT = programText(new URL('./keeps-default.sh', import.meta.url));

/** Returns the checks and SELinux settings that must precede nginx on the RHEL family. */
export function rhelResources({ params, host }: HostContext<Params>): readonly Declared[] {
  const sites = Object.values(params.sites);
  if (params.metrics)
    refuse(`\`metrics\` is not supported on ${host.name}: the RHEL family has no package of the exporter. Omit it`);
  if (sites.some(({ tls }) => tls === 'acme'))
    refuse(
      `tls: 'acme' is not supported on ${host.name}, which is of the RHEL family. Give \`tls\` a certificate and a key`,
    );
  const ports = [...portsOf(params), params.statusPort].filter((port) => !WEB_PORTS.includes(port));
  const isProxy = sites
    .flatMap((site) => [site, ...Object.values(site.locations)])
    .some(({ proxy }) => proxy !== undefined);
  const keepsDefault = assert('a hand-made site in nginx.conf stays the default', {
    command: ['sh', '-c', rhelScript(KEEPS_DEFAULT), 'sh', ...[...portsOf(params)].map(String)],
    hint: 'Add default_server to its listen directives, move it to conf.d, or set `default` on one of the declared sites.',
  });
  return [
    ...(sites.some((site) => site.default) ? [] : [keepsDefault]),
    ...withSelinux(host, [
      ...ports.map((port) => selinuxPort(`${port}/tcp`, { type: 'http_port_t' })),
      // Hand-made sites may come to rely on it.
      ...(isProxy ? [selinuxBoolean('httpd_can_network_connect', { remove: 'keep' })] : []),
    ]),
  ];
}
