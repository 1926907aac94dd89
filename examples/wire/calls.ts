import { nginx } from '@rolecall/nginx';
import { restund } from '@rolecall/restund';
import type { Secret, SiteContext } from '@rolecall/roles';
import { sft } from '@rolecall/sft';
import { protect, SFT_PORT } from './firewalls.ts';
import { type Layout, SAMPLES } from './layout.ts';
import { CALLS } from './releases.ts';
import { nginxCertificate } from './roles/nginx-certificate.ts';

function publicAddressesOf({ hosts, publicAddresses = {} }: Layout, service: 'restund' | 'sft'): [string, string][] {
  const unknown = Object.keys(publicAddresses).find((name) => ![...hosts.restund, ...hosts.sft].includes(name));
  if (unknown !== undefined) throw new Error(`publicAddresses names ${unknown}, which runs neither restund nor SFT`);
  return Object.entries(publicAddresses).filter(([name]) => hosts[service].includes(name));
}

/** Sets up the call relays. */
export function useRelays(context: SiteContext, layout: Layout) {
  const secret = context.secret('turn/secret', { generate: 64, minLength: 32, samples: SAMPLES });
  const addresses = Object.fromEntries(
    publicAddressesOf(layout, 'restund').map(([name, address]) => [name, { public: address }]),
  );
  // Callers who cannot send UDP reach a conference through a relay, which blocks private addresses by default.
  const allow = layout.hosts.sft.map((name) => layout.publicAddresses?.[name] ?? context.host(name).address);
  const params = { ...CALLS.restund, secret, addresses, allow };
  return { servers: restund.on(layout.hosts.restund, params, { after: layout.after }).outputs, secret };
}

/** sftd sends no CORS headers, but Wire's web app calls it from another origin. */
const allowOrigin = (origin: string): string => `
  add_header Access-Control-Allow-Origin ${origin} always;
  add_header Access-Control-Allow-Credentials true always;
  add_header Access-Control-Allow-Headers $http_access_control_request_headers always;
  if ($request_method = OPTIONS) { return 204; }`;

/** Sets up the conference servers, each with a TLS proxy for all of them, and returns their common URL. */
export function useConferences(context: SiteContext, layout: Layout, tls: Record<'chain' | 'key', Secret>): string {
  const { domain, callers, after } = layout;
  const hosts = layout.hosts.sft;
  const name = `sftd.${domain}`;
  const urlOf = (host: string): string => `https://${name}/sfts/${host}`;
  const addresses = Object.fromEntries(publicAddressesOf(layout, 'sft'));
  const servers = sft.on(
    hosts,
    { ...CALLS.sftd, url: urlOf('{host}'), users: callers, addresses },
    { after: [protect(context, layout, 'sft')] },
  );
  // A call starts on any server, which returns its own URL for the other participants.
  const byHost = hosts.map((host) => [
    `/sfts/${host}/`,
    { proxy: [{ address: context.host(host).address, port: SFT_PORT }], raw: 'rewrite ^/sfts/[^/]+(/.*) $1 break;' },
  ]);
  const list = JSON.stringify({ sft_servers_all: hosts.map(urlOf) });
  nginx.on(hosts, {
    sites: {
      sft: {
        names: [name],
        tls: nginxCertificate.on(hosts, tls, { after }).cluster,
        // The log would show who joined which call.
        raw: `access_log off; ${allowOrigin(`https://webapp.${domain}`)}`,
        locations: {
          '/': { raw: 'return 404;' },
          '/sft/': { proxy: servers.outputs },
          '/sft_servers_all.json': { raw: `return 200 '${list}';` },
          ...Object.fromEntries(byHost),
        },
      },
    },
  });
  return `https://${name}:443`;
}
