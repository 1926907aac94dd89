import type { Completed, Host } from '../contract/host.ts';
import type { DnsRecordParams } from './resource.ts';

export interface ResourceRecord {
  readonly section: string;
  /** Lower case, without the final dot. */
  readonly name: string;
  readonly ttl: number;
  readonly type: string;
  readonly data: string;
}

export interface DnsResponse {
  readonly is: 'response';
  readonly authoritative: boolean;
  readonly records: readonly ResourceRecord[];
}

export interface QueryFailure {
  readonly is: 'failure';
  readonly reason: string;
  /** The server did not respond at all, so queries for other names would fail too. */
  readonly unreachable?: true;
}

const COMMAND_NOT_FOUND = 127;
/** Queries only the given server, and does not follow referrals. */
export const DIG_OPTIONS = [
  ...['-r', '+norecurse', '+time=5', '+tries=2'],
  ...['+noall', '+comments', '+answer', '+authority', '+additional', '+ttlid'],
];

const HINTS: Readonly<Record<string, string>> = {
  NOTAUTH: ' (it does not know the key, or its clock differs)',
  REFUSED: ' (it does not serve that zone, or requires a key)',
};

/** Returns the arguments that sign a request. There are none if the key file is missing: the same apply may create it. */
export const keyArgs = async (host: Host, { keyFile }: DnsRecordParams): Promise<readonly string[]> =>
  keyFile !== undefined && (await host.stat(keyFile)) !== undefined ? ['-k', keyFile] : [];

/** dig's AppArmor profile denies it key files in /etc, but not a pipe. */
async function runDig(host: Host, params: DnsRecordParams, query: readonly string[]): Promise<Completed> {
  const completed = await host.query(['dig', ...DIG_OPTIONS, ...(await keyArgs(host, params)), ...query]);
  if (params.keyFile === undefined || !/permission denied/i.test(completed.stderr)) return completed;
  return host.query(['sh', '-c', 'cat -- "$0" | dig -k /dev/stdin "$@"', params.keyFile, ...DIG_OPTIONS, ...query]);
}

/** Sends one query to the server in `params`. */
export async function dig(
  host: Host,
  params: DnsRecordParams,
  name: string,
  type: string,
): Promise<DnsResponse | QueryFailure> {
  const { server, port } = params;
  const query = ['-p', `${port}`, '-q', name, '-t', type, `@${server}`];
  const completed = await runDig(host, params, query);
  if (completed.exitCode === COMMAND_NOT_FOUND) {
    return { is: 'failure', reason: 'cannot be queried until the package bind9-dnsutils is installed' };
  }
  const status = /->>HEADER<<-.* status: (\w+)/.exec(completed.stdout)?.[1];
  if (status === undefined) {
    return { is: 'failure', reason: `${server} did not respond: ${firstError(completed)}`, unreachable: true };
  }
  if (status !== 'NOERROR' && status !== 'NXDOMAIN') {
    return { is: 'failure', reason: `${server} returned ${status} for ${name}${HINTS[status] ?? ''}` };
  }
  const authoritative = /^;; flags:[a-z ]* aa\b/m.test(completed.stdout);
  return { is: 'response', authoritative, records: parseRecords(completed.stdout) };
}

const firstError = ({ stdout, stderr }: Completed): string =>
  `${stdout}\n${stderr}`
    .split('\n')
    .map((line) => line.replace(/^;+ *(communications error to \S+: )?/, '').trim())
    .find((line) => line !== '') ?? 'dig printed no error';

function parseRecords(stdout: string): readonly ResourceRecord[] {
  const records: ResourceRecord[] = [];
  let section = 'ANSWER';
  for (const line of stdout.split('\n')) {
    section = /^;; (\w+) SECTION:/.exec(line)?.[1] ?? section;
    const [, name, ttl, type = '', data = ''] = /^([^;\s]\S*)\s+(\d+)\s+IN\s+(\S+)\s+(.+)$/.exec(line) ?? [];
    if (name === undefined) continue;
    records.push({ section, name: name.toLowerCase().replace(/\.$/, ''), ttl: Number(ttl), type, data });
  }
  return records;
}
