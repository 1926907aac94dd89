import { resolve } from 'node:path';
import type { ControllerOptions } from '@rolecall/controller';
import { allowsUnverifiedEmail, parseAdvertised, parseScopes } from '@rolecall/controller/options';
import { parseByteSize } from '@rolecall/protocol/byte-size';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { Command } from 'commander';
import type { Context } from '../context.ts';
import { addDatabaseOptions, type DatabaseOptions, databaseUrl } from './database-options.ts';
import { duration, durationWithin } from './duration.ts';

/** Unparsed options of `controller serve`. */
export interface ServeOptions extends DatabaseOptions {
  readonly takeoverTimeout?: string;
  readonly port?: string;
  readonly advertise?: string;
  readonly artifactQuota?: string;
  readonly driftEvery?: string;
  readonly notify?: string;
  readonly integrations?: string;
  readonly tlsCertificate?: string;
  readonly tlsKey?: string;
  readonly oidcIssuer?: string;
  readonly oidcClientId?: string;
  readonly oidcClientSecretFile?: string;
  readonly oidcGroups?: string;
  readonly oidcGroupsClaim?: string;
  readonly oidcNameClaim?: string;
  readonly oidcScopes?: string;
  readonly oidcUnverifiedEmail?: string;
  readonly oidcCa?: string;
}

const PORT = '7443';
const QUOTA = '50GiB';
const GROUPS_CLAIM = 'groups';
const NAME_CLAIM = 'email';

/** Adds the `serve` options to a command. */
export const addServeOptions = (command: Command): Command =>
  addDatabaseOptions(command)
    .option(
      '--takeover-timeout <duration>',
      'how long the leader must be silent before a standby takes over (default: 5s)',
    )
    .option('--port <port>', `the port for agents and operators (default: ${PORT})`)
    .option(
      '--advertise <name|address>',
      "the address that hosts connect to; may be repeated, and new hosts enroll at the first (default: this machine's address)",
      (name: string, previous?: string) => (previous === undefined ? name : `${previous},${name}`),
    )
    .option('--artifact-quota <size>', `maximum disk space for artifacts (default: ${QUOTA})`)
    .option('--drift-every <duration>', 'how often to check hosts for drift (default: never)')
    .option(
      '--notify <program>',
      'a program that receives a line of JSON when a run fails, a host drifts, or a certificate needs attention',
    )
    .option('--integrations <file>', 'JSON file with secret stores, notification endpoints and rules for CI jobs')
    .option('--tls-certificate <file>', 'a browser-trusted certificate, for a name that agents do not use')
    .option('--tls-key <file>', 'the private key for --tls-certificate')
    .option('--oidc-issuer <url>', 'OpenID Connect provider for signing in to the web console')
    .option('--oidc-client-id <id>', 'OIDC client ID')
    .option('--oidc-client-secret-file <file>', 'file that contains the OIDC client secret')
    .option('--oidc-groups <file>', "JSON file that maps the provider's groups to permissions")
    .option('--oidc-groups-claim <claim>', `the claim that lists a user's groups (default: ${GROUPS_CLAIM})`)
    .option('--oidc-name-claim <claim>', `the claim to use as the user name (default: ${NAME_CLAIM})`)
    .option('--oidc-scopes <list>', 'comma-separated scopes to request (default: profile,email, and groups if offered)')
    .option('--oidc-unverified-email <policy>', 'allow or refuse addresses marked as unverified (default: refuse)')
    .option('--oidc-ca <file>', "the provider's CA certificate, if it uses a private CA");

/** Parses the options into the controller's configuration. Throws if any is invalid. */
export const controllerOptions = (
  options: ServeOptions,
  environment: Context['environment'] = {},
): Omit<ControllerOptions, 'data'> => ({
  database: databaseUrl(options, environment),
  ...(options.takeoverTimeout === undefined
    ? {}
    : { takeoverMs: durationWithin('--takeover-timeout', options.takeoverTimeout, '3s', '10m') }),
  port: parsePort(options.port ?? PORT),
  artifacts: { quota: parseByteSize(options.artifactQuota ?? QUOTA) },
  ...(options.notify === undefined ? {} : { notify: resolve(options.notify) }),
  ...(options.integrations === undefined ? {} : { integrations: resolve(options.integrations) }),
  ...(options.driftEvery === undefined ? {} : { driftEveryMs: duration(options.driftEvery) }),
  ...(options.advertise === undefined ? {} : { advertise: parseAdvertised(options.advertise).join(',') }),
  ...parseBrowserCertificate(options),
  ...parseSignIn(options),
});

/** Each option as a pair of its property name and its command-line flag. */
export const SERVE_OPTIONS = addServeOptions(new Command()).options.map(
  (option) => [option.attributeName() as keyof ServeOptions, option.long ?? ''] as const,
);

/** Options whose values are paths. They must be made absolute because the service has a different working directory. */
export const FILE_OPTIONS = [
  ...['databaseFile', 'notify', 'integrations', 'tlsCertificate', 'tlsKey'],
  ...['oidcClientSecretFile', 'oidcGroups', 'oidcCa'],
] as readonly (keyof ServeOptions)[];

function parseBrowserCertificate({
  tlsCertificate: certificate,
  tlsKey: key,
}: ServeOptions): Pick<ControllerOptions, 'browserCertificate'> {
  if (certificate === undefined && key === undefined) return {};
  if (certificate === undefined || key === undefined)
    throw new ControllerError('usage', '--tls-certificate and --tls-key must be used together');
  return { browserCertificate: { certificate: resolve(certificate), key: resolve(key) } };
}

function parseSignIn(options: ServeOptions): Pick<ControllerOptions, 'signIn'> {
  const { oidcIssuer: issuer, oidcClientId: clientId, oidcGroups: groups, oidcClientSecretFile, oidcCa } = options;
  if (!Object.entries(options).some(([name, value]) => name.startsWith('oidc') && value !== undefined)) return {};
  if (issuer === undefined || clientId === undefined || groups === undefined)
    throw new ControllerError('usage', 'OIDC requires --oidc-issuer, --oidc-client-id and --oidc-groups');
  if (!issuer.startsWith('https://') || !URL.canParse(issuer))
    throw new ControllerError('usage', `--oidc-issuer must be an https:// URL, got "${issuer}"`);
  return {
    signIn: {
      ...{ issuer, clientId, groupsFile: resolve(groups) },
      groupsClaim: options.oidcGroupsClaim ?? GROUPS_CLAIM,
      nameClaim: options.oidcNameClaim ?? NAME_CLAIM,
      ...(options.oidcScopes === undefined ? {} : { scopes: parseScopes(options.oidcScopes) }),
      ...(allowsUnverifiedEmail(options.oidcUnverifiedEmail) ? { allowUnverifiedEmail: true } : {}),
      ...(oidcClientSecretFile === undefined ? {} : { clientSecretFile: resolve(oidcClientSecretFile) }),
      ...(oidcCa === undefined ? {} : { caFile: resolve(oidcCa) }),
    },
  };
}

function parsePort(text: string): number {
  const port = Number(text);
  if (Number.isInteger(port) && port >= 0 && port < 65_536) return port;
  throw new ControllerError('usage', `--port must be a number from 0 to 65535, got "${text}"`);
}
