import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import { runChecked, succeeded } from '../host/checked.ts';
import { keyArgs } from './dig.ts';
import { forServer } from './record-data.ts';
import type { DnsRecordParams } from './resource.ts';

const TIMEOUT_MS = 60_000;

const script = ({ server, port }: DnsRecordParams, lines: readonly string[]): string =>
  [`server ${server} ${port}`, ...lines, 'send', ''].join('\n');

/** Sends the lines as one atomic update. */
export async function sendUpdate(host: Host, params: DnsRecordParams, lines: readonly string[]): Promise<void> {
  const { name, type, server, keyFile } = params;
  const key = await keyArgs(host, params);
  if (keyFile !== undefined && key.length === 0) {
    throw new ResourceError('no_key', `the update key for ${name} does not exist: ${keyFile}.`, {
      hint: 'Declare the key file before the record.',
    });
  }
  await runChecked(
    host,
    `failed to update the ${type} record of ${name} on ${server}`,
    { argv: ['nsupdate', '-t', '30', ...key], input: script(params, lines), timeoutMs: TIMEOUT_MS },
    'After REFUSED or NOTAUTH, check that the zone allows updates with this key. nsupdate is in the package bind9-dnsutils.',
  );
}

/**
 * Checks what the zone stores for a name that queries cannot see. The requests contain only prerequisites, so they
 * change nothing. `unknown` covers both other values and a failed request.
 */
export async function probeStored(host: Host, params: DnsRecordParams): Promise<'none' | 'declared' | 'unknown'> {
  const { name, type, values } = params;
  const argv = ['nsupdate', '-t', '10', ...(await keyArgs(host, params))];
  const holds = async (lines: readonly string[]) => succeeded(await host.query(argv, { input: script(params, lines) }));
  if (await holds([`prereq nxrrset ${name}. ${type}`])) return 'none';
  const isDeclared = await holds(values.map((value) => `prereq yxrrset ${name}. ${type} ${forServer(type, value)}`));
  return isDeclared ? 'declared' : 'unknown';
}
