import { type DiagnosticText, diagnostic } from '@rolecall/roles';
import { locationsOf, proxyDefaults, TLS_DEFAULTS } from './config.ts';
import { directivesIn, setsHeader, settingOf, unlessSetIn } from './directives.ts';
import { type Findings, ipv4OnlyPorts, valuesOf } from './listeners.ts';
import type { Params, Site } from './params.ts';

const PARAMETERS: Readonly<Record<string, string>> = { client_max_body_size: 'maxBody', proxy_read_timeout: 'timeout' };

function overrides(use: string, site: Site, directive: string): boolean {
  const isProxy = locationsOf(site).some(([, { proxy }]) => proxy !== undefined);
  const defaults = [...(isProxy ? proxyDefaults(use) : []), ...(site.tls === undefined ? [] : TLS_DEFAULTS)];
  const settings = [...Object.keys(PARAMETERS), ...defaults.map(settingOf)];
  return settings.includes(settingOf(directive)) || (isProxy && setsHeader(directive));
}

/** Warns about directives of the `http` block that the role's own, more specific ones hide. */
export const hiddenDirectiveWarnings = (use: string, { raw, sites }: Params): readonly DiagnosticText[] =>
  Object.entries(sites).flatMap(([name, site]) =>
    unlessSetIn(site.raw, directivesIn(raw))
      .filter((directive) => overrides(use, site, directive))
      .map(settingOf)
      .map((setting) =>
        diagnostic(
          'setting_not_in_effect',
          `${setting} in nginx's \`raw\` has no effect on the site ${name}`,
          `use the site's \`${PARAMETERS[setting] ?? 'raw'}\``,
        ),
      ),
  );

function ipv6Warnings(params: Params, host: string, findings: Findings): readonly DiagnosticText[] {
  if (params.ipv6 !== undefined || !findings.includes('ipv6')) return [];
  return ipv4OnlyPorts(params, findings).map((port) =>
    diagnostic(
      'ipv6_not_served',
      `nginx on ${host} does not listen on IPv6 port ${port}, because hand-made sites there have only IPv4`,
      `add \`listen [::]:${port}\` to them, or set \`ipv6\``,
    ),
  );
}

function takeOverWarnings({ sites }: Params, host: string, findings: Findings): readonly DiagnosticText[] {
  const names = Object.values(sites).flatMap((site) => site.names);
  const disabled = valuesOf(findings, 'disabled').find((name) => names.includes(name));
  if (disabled === undefined) return [];
  return [
    diagnostic(
      'rollback_takes_site_offline',
      `the hand-made site for ${disabled} on ${host} is disabled, so a rollback would take that name offline`,
    ),
  ];
}

const protocolsOf = ({ raw }: Site): string | undefined =>
  directivesIn(raw).find((directive) => settingOf(directive) === 'ssl_protocols');

/** nginx negotiates the TLS version before it knows which site the client wants. */
function protocolWarnings({ sites }: Params, host: string, findings: Findings): readonly DiagnosticText[] {
  const secure = Object.entries(sites).filter(([, site]) => site.tls !== undefined);
  return secure.flatMap(([name, site]) => {
    if (protocolsOf(site) === undefined) return [];
    const onPort = secure.map(([, other]) => other).filter(({ tlsPort }) => tlsPort === site.tlsPort);
    const hasHandMade = findings.some((finding) => new RegExp(`^(default-)?ipv[46]=${site.tlsPort}$`).test(finding));
    const defaultSite = onPort.find((other) => other.default) ?? (hasHandMade ? undefined : onPort[0]);
    if (defaultSite !== undefined && protocolsOf(defaultSite) === protocolsOf(site)) return [];
    return [
      diagnostic(
        'tls_versions_not_in_effect',
        `ssl_protocols of the site ${name} may have no effect on ${host}, because nginx takes it from the default site of port ${site.tlsPort}`,
      ),
    ];
  });
}

export const hostWarnings = (params: Params, host: string, findings: Findings): readonly DiagnosticText[] =>
  [ipv6Warnings, takeOverWarnings, protocolWarnings].flatMap((check) => check(params, host, findings));
