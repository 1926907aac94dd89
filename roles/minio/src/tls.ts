import {
  type Answers,
  certificate,
  type Declared,
  type DiagnosticText,
  diagnostic,
  directory,
  file,
  type Host,
  link,
  servicesAuthority,
  valuesByHost,
} from '@rolecall/roles';
import type { ConfiguredPool } from './answers.ts';
import type { Params } from './params.ts';
import { ACCOUNT, CERTIFICATES, NO_CERTIFICATES, TLS } from './paths.ts';

/** Declares the CA that the server trusts, and its own certificate unless `tls` is false. */
export function tlsFiles(host: Host, params: Params): readonly [authority: Declared, ...Declared[]] {
  const { tls, authority, port } = params;
  const trusted = file(TLS.authority, { content: authority?.certificate ?? servicesAuthority });
  if (!tls) return [trusted];
  const signer = authority === undefined ? ({ from: 'controller' } as const) : { authority };
  const names = [host.name, host.address, 'localhost', '127.0.0.1'];
  return [
    trusted,
    certificate(TLS.certificate, { keyPath: TLS.key, names, ...signer, group: ACCOUNT, keyMode: 0o640, ports: [port] }),
  ];
}

/**
 * MinIO uses TLS whenever it finds a certificate, so plain HTTP needs a directory without one. The server still trusts
 * the same CAs when it connects to key servers and identity providers.
 */
export const plainHttpFiles = ({ tls }: Params): readonly Declared[] =>
  tls ? [] : [directory(NO_CERTIFICATES), link(`${NO_CERTIFICATES}/CAs`, { target: `${CERTIFICATES}/CAs` })];

/** The role cannot see whether the clients are ready for another scheme. */
export function schemeWarnings({ tls }: Params, pools: Answers<readonly ConfiguredPool[]>): readonly DiagnosticText[] {
  const [from, to] = tls ? ['http', 'https'] : ['https', 'http'];
  if (!valuesByHost(pools).some(([, [pool]]) => (pool?.isPlainHttp ? 'http' : 'https') === from)) return [];
  const message = `MinIO will switch from ${from} to ${to}, and reject clients that still use ${from}`;
  return [diagnostic('clients_locked_out', message, `change their URLs with this apply, or set tls: ${!tls}`)];
}
