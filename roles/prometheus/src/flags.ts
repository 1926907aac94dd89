import { argsIn, flagIn, withArgs, withFlag } from '@rolecall/roles';
import type { Params } from './params.ts';
import { withRetention } from './retention.ts';

const LISTEN = 'web.listen-address';
const DEFAULT_PORT = 9090;
/** Wildcard listen addresses. */
const WILDCARD_ADDRESSES = ['', '0.0.0.0', '::'];

/** The local HTTP endpoint of Prometheus, derived from its arguments. */
export interface Web {
  readonly address: string;
  readonly port: number;
  /** Route prefix, such as `/prometheus`. */
  readonly prefix: string;
  /** Whether a web configuration file is set, which may require TLS or a password. */
  readonly guarded: boolean;
}

export function webOf(args: readonly string[]): Web {
  const [, address = '', port = DEFAULT_PORT] = /^\[?([^\]]*)\]?:(\d+)$/.exec(flagIn(args, LISTEN) ?? '') ?? [];
  const externalUrl = flagIn(args, 'web.external-url') ?? '';
  const prefix = flagIn(args, 'web.route-prefix') ?? externalUrl.replace(/^[a-z]+:\/\/[^/]*/, '');
  return {
    address: WILDCARD_ADDRESSES.includes(address) ? '127.0.0.1' : address,
    port: Number(port),
    prefix: prefix.replace(/\/+$/, '').replace(/^(?=[^/])/, '/'),
    guarded: (flagIn(args, 'web.config.file') ?? '') !== '',
  };
}

/** Returns the data directory, falling back to Debian's default. */
export const dataOf = (args: readonly string[]): string =>
  (flagIn(args, 'storage.tsdb.path') ?? '/var/lib/prometheus/metrics2').replace(/^\/*(.*?)\/*$/, '/$1');

function withPort(args: readonly string[], port: number | undefined): readonly string[] {
  if (port === undefined || webOf(args).port === port) return args;
  const address = (flagIn(args, LISTEN) ?? '').replace(/:\d+$/, '');
  return withFlag(args, LISTEN, `${address}:${port}`);
}

/** A host's existing Prometheus settings. */
export interface Before {
  readonly host: string;
  readonly settings: string;
  /** True unless Prometheus was configured outside this role. */
  readonly ours: boolean;
}

/** Returns the settings file with the site's parameters applied. Other flags are left unchanged. */
export function settingsFor(before: Before, params: Params): string {
  const args = argsIn(before.settings);
  const desired = withPort(withRetention(args, params, before), params.port);
  return desired === args && before.settings !== '' ? before.settings : withArgs(before.settings, desired);
}
