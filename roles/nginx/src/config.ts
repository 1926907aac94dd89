import { certificatePath } from '@rolecall/acme';
import { type Host, hostPort } from '@rolecall/roles';
import { directivesIn, setsHeader, unlessSetIn } from './directives.ts';
import { pairsOf } from './listeners.ts';
import type { Location, Params, Site } from './params.ts';

export interface ConfigContext {
  readonly use: string;
  readonly params: Params;
  readonly host: Pick<Host, 'address'>;
  readonly ipv6Ports: readonly number[];
  /** The `address:port` pairs that hand-made sites listen on. */
  readonly bound: readonly string[];
  /** The server that answers HTTP-01 challenges, as `address:port`. */
  readonly challenges: string | undefined;
}

type Lines = readonly string[];

/** Mozilla's "intermediate" recommendation, without the DHE ciphers, which need parameters. */
export const TLS_DEFAULTS = [
  'ssl_protocols TLSv1.2 TLSv1.3;',
  'ssl_ciphers ECDHE+AESGCM:ECDHE+CHACHA20;',
  'ssl_prefer_server_ciphers off;',
  'ssl_session_cache shared:rolecall:10m;',
  'ssl_session_timeout 1d;',
];

export const ownCertificate = (use: string, site: string): { readonly certificate: string; readonly key: string } => ({
  certificate: `/etc/nginx/rolecall/${use}.${site}.crt`,
  key: `/etc/nginx/rolecall/${use}.${site}.key`,
});

const block = (head: string, lines: Lines): Lines => [`${head} {`, ...lines.map((line) => `    ${line}`), '}'];
/** Raw text stays one entry, because indenting it would change strings that span lines. */
const rawLines = (raw: string): Lines => (raw.trim() === '' ? [] : [raw.trim()]);
const upgradeVariable = (use: string): string => `$${use.replaceAll('-', '_')}_connection`;

/**
 * nginx skips a server for ten seconds after a failure, so a quick rolling restart could leave it with none. The same
 * servers are therefore also backups that are always tried.
 */
function upstream(name: string, servers: NonNullable<Location['proxy']>): Lines {
  const addresses = [...new Set(servers.map(({ address, port }) => hostPort(address, port)))].sort();
  return block(`upstream ${name}`, [
    ...addresses.map((address) => `server ${address};`),
    ...addresses.map((address) => `server ${address} backup max_fails=0;`),
  ]);
}

export const proxyDefaults = (use: string): Lines => [
  'proxy_http_version 1.1;',
  'proxy_connect_timeout 3s;',
  'proxy_set_header Host $http_host;',
  'proxy_set_header X-Forwarded-For $remote_addr;',
  'proxy_set_header X-Forwarded-Proto $scheme;',
  'proxy_set_header Upgrade $http_upgrade;',
  `proxy_set_header Connection ${upgradeVariable(use)};`,
];

/** A location that sets any header inherits none, so the site's headers are repeated in it. */
const proxyLines = (use: string, { raw }: Site): Lines => [
  ...unlessSetIn(raw, proxyDefaults(use)),
  ...directivesIn(raw).filter(setsHeader),
];

function contentLines(use: string, upstreamName: string, site: Site, { files, proxy, redirect, raw }: Location): Lines {
  if (proxy !== undefined) return [`proxy_pass http://${upstreamName};`, ...unlessSetIn(raw, proxyLines(use, site))];
  if (redirect !== undefined) return [`return 308 ${redirect}$request_uri;`];
  if (files === undefined) return [];
  return [`alias ${files.replace(/\/?$/, '/')};`, ...block('location ~ /\\.(?!well-known/)', ['return 404;'])];
}

/** A site's own content is the location `/`. */
export function locationsOf({ files, proxy, redirect, locations }: Site): readonly (readonly [string, Location])[] {
  const hasContent = (files ?? proxy ?? redirect) !== undefined;
  return [...(hasContent ? [['/', { files, proxy, redirect, raw: '' }] as const] : []), ...Object.entries(locations)];
}

function tlsLines(use: string, name: string, tls: NonNullable<Site['tls']>): Lines {
  const fromAcme = { certificate: certificatePath(use, name), key: certificatePath(use, name) };
  const { certificate, key } = tls === 'acme' ? fromAcme : tls === 'controller' ? ownCertificate(use, name) : tls;
  return [`ssl_certificate ${certificate};`, `ssl_certificate_key ${key};`];
}

/** A site for all addresses must also name each address that another site names, or it gets no requests there. */
function listenLines(
  { params, host, ipv6Ports, bound }: ConfigContext,
  site: Site,
  port: number,
  flags: string,
): Lines {
  const onPort = (pairs: readonly string[]) => [...new Set(pairs)].filter((pair) => pair.endsWith(`:${port}`));
  const own = (place: string) => `listen ${place}${flags}${site.default ? ' default_server' : ''};`;
  if (site.listen !== undefined) return onPort(pairsOf(site, host)).map(own);
  const hasIpv6 = ipv6Ports.includes(port);
  const named = onPort([...bound, ...Object.values(params.sites).flatMap((other) => pairsOf(other, host))]);
  return [
    ...named.filter((pair) => hasIpv6 || !pair.startsWith('[')).map((pair) => `listen ${pair}${flags};`),
    ...[`${port}`, ...(hasIpv6 ? [`[::]:${port}`] : [])].map(own),
  ];
}

function siteLines(context: ConfigContext, name: string, site: Site): Lines {
  const { use, challenges } = context;
  const { names, tls, port, tlsPort } = site;
  const head = (port: number, flags = ''): Lines => [
    ...listenLines(context, site, port, flags),
    `server_name ${names.join(' ')};`,
  ];
  const locations = locationsOf(site).map(([prefix, location], index) => ({
    ...{ prefix, location },
    upstreamName: `rolecall.${use}.${name}.${index}`,
  }));
  const body = [
    `client_max_body_size ${site.maxBody};`,
    `proxy_read_timeout ${site.timeout}ms;`,
    // Allows another server after a failed connection, but not after a slow response.
    `proxy_next_upstream_timeout ${Math.ceil(Math.min(10_000, site.timeout / 2))}ms;`,
    ...rawLines(site.raw),
    // nginx would otherwise serve the directory that it was compiled with.
    ...(locations.length === 0 && site.raw === '' ? ['return 404;'] : []),
    ...locations.flatMap(({ prefix, location, upstreamName }) =>
      block(`location ${prefix}`, [...contentLines(use, upstreamName, site, location), ...rawLines(location.raw)]),
    ),
  ];
  const upstreams = locations.flatMap(({ location: { proxy }, upstreamName }) =>
    proxy ? upstream(upstreamName, proxy) : [],
  );
  if (tls === undefined) return [...upstreams, ...block('server', [...head(port), ...body])];
  const challenge = [`proxy_pass http://${challenges};`, 'proxy_set_header Host $host;'];
  return [
    ...upstreams,
    ...block('server', [
      ...head(port),
      ...(tls === 'acme' && challenges ? block('location /.well-known/acme-challenge/', challenge) : []),
      ...block('location /', [`return 308 https://$host${tlsPort === 443 ? '' : `:${tlsPort}`}$request_uri;`]),
    ]),
    ...block('server', [
      ...head(tlsPort, ' ssl'),
      ...tlsLines(use, name, tls),
      ...unlessSetIn(site.raw, TLS_DEFAULTS),
      ...body,
    ]),
  ];
}

/** Returns the configuration of all sites, for the `http` block. */
export function sitesText(context: ConfigContext): string {
  const { use, params } = context;
  return [
    `# Managed by Rolecall, for ${use}. Changes are overwritten.`,
    ...block(`map $http_upgrade ${upgradeVariable(use)}`, ['default upgrade;', "'' close;"]),
    ...rawLines(params.raw),
    ...Object.entries(params.sites).flatMap(([name, site]) => ['', ...siteLines(context, name, site)]),
  ].join('\n');
}

/** Adds the status server, which reports the digest of the running configuration. */
export const withStatus = (text: string, port: number, digest: string): string =>
  [
    `${text}\n`,
    ...block('server', [
      `listen 127.0.0.1:${port};`,
      'access_log off;',
      `location = /configuration { return 200 ${digest}; }`,
      'location = /stub_status { stub_status; }',
    ]),
    '',
  ].join('\n');
