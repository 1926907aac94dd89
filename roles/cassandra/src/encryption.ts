import { certificate, type Declared, directory, file, type Host, pkg, servicesAuthority } from '@rolecall/roles';
import type { Params } from './params.ts';
import { SETTINGS, TLS } from './paths.ts';
import { seriesOf } from './versions.ts';

type Options = Readonly<Record<string, unknown>>;
type WithSettings = { readonly settings: Options };

export const serverEncryption = ({ settings }: WithSettings): Options =>
  (settings.server_encryption_options ?? {}) as Options;

export const encryptsInternode = ({ internode_encryption: scope = 'none' }: Options): boolean => scope !== 'none';

/** Whether the client port accepts only TLS. */
export function requiresClientTls({ settings }: WithSettings): boolean {
  const { enabled, optional } = (settings.client_encryption_options ?? {}) as Options;
  return enabled === true && optional !== true && settings.native_transport_port_ssl == null;
}

const readsPem = (params: Params): boolean => !seriesOf(params).lacks.includes('pem');

const PEM_FILES = {
  ssl_context_factory: { class_name: 'org.apache.cassandra.security.PEMBasedSslContextFactory' },
  keystore: TLS.shown,
  truststore: TLS.trusted,
  // If omitted, Cassandra assumes a default password, but the PEM keys have none.
  keystore_password: '',
  truststore_password: '',
};
/** Written by keystores.sh. Java requires a password, but only the file modes protect the key. */
const KEYSTORES = {
  store_type: 'PKCS12',
  keystore: TLS.keystore,
  truststore: TLS.truststore,
  keystore_password: 'rolecall',
  truststore_password: 'rolecall',
};

/**
 * Returns the settings for internode encryption, in which both sides present a certificate from the CA. Endpoint
 * verification is off because Cassandra also applies it on the server side, where newer Java versions then reject every
 * connection ("Endpoint Identification Algorithm HTTPS is not supported on the server side").
 */
export function encryptionSettings(params: Params): Options {
  if (!params.internodeTls) return {};
  const both = { internode_encryption: 'all', require_client_auth: true, require_endpoint_verification: false };
  return { server_encryption_options: { ...both, ...(readsPem(params) ? PEM_FILES : KEYSTORES) } };
}

/** Whether a member of 4.x keeps `ssl_storage_port` open for members on 3.11. */
export function hasLegacyTlsPort(params: WithSettings): boolean {
  const { enable_legacy_ssl_storage_port: old, legacy_ssl_storage_port_enabled: renamed } = serverEncryption(params);
  return old === true || renamed === true;
}

/**
 * Returns the ports on which the other members may try to reach this one. They choose by the version that they last saw
 * it run, so a member that has just left 3.11 is still called on `ssl_storage_port`.
 */
export function peerPorts(params: Params): readonly number[] {
  const { internodeTls, ports, settings } = params;
  const isEncrypted = internodeTls || encryptsInternode(serverEncryption(params));
  const hasTlsPort = isEncrypted && (seriesOf(params).lacks.includes('one-port') || hasLegacyTlsPort(params));
  const tlsPort = Number(settings.ssl_storage_port ?? (internodeTls ? ports.peer : 7001));
  return hasTlsPort && tlsPort !== ports.peer ? [ports.peer, tlsPort] : [ports.peer];
}

/** Declares openssl for keystores, and for the CQL client of 0.2.0, which a rollback restores. */
export const openssl = (params: Params): readonly Declared[] =>
  (params.internodeTls && !readsPem(params)) || requiresClientTls(params) ? [pkg('openssl')] : [];

/** Declares the internode certificate and the trusted CA. */
export function certificates(host: Host, { authority, internodeTls }: Params): readonly Declared[] {
  if (!internodeTls) return [];
  const signer = authority === undefined ? ({ from: 'controller' } as const) : { authority };
  return [
    directory(`${SETTINGS}/tls`),
    file(TLS.authority, { content: authority?.certificate ?? servicesAuthority }),
    certificate(TLS.certificate, {
      keyPath: TLS.key,
      names: [host.name, host.address],
      usages: ['server', 'client'],
      ...signer,
    }),
  ];
}
