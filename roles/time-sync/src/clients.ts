import { type Answers, ask, distributionOf, type Host, programText, type RawAnswers, RoleError } from '@rolecall/roles';
import type { Params } from './params.ts';

/** A host's existing configuration as an NTP server. */
export interface Serves {
  /** A running daemon that conflicts with the desired one and may have clients. */
  readonly runs?: string;
  /** Lines of the chrony configuration that concern clients. */
  readonly lines: readonly string[];
  /** Error message, if the check failed. */
  readonly failed?: string;
}

/** The decision for each host. Hosts that were offline or not queried have no entry. */
export interface Decision {
  readonly hosts?: Readonly<Record<string, { readonly kept: readonly string[] } | { readonly refused: string }>>;
}

function read({ exitCode, stdout, stderr }: RawAnswers['command']): Serves {
  const after = (prefix: string) =>
    stdout.split('\n').flatMap((line) => (line.startsWith(`${prefix} `) ? [line.slice(prefix.length + 1)] : []));
  const [runs] = after('runs');
  const failed = stderr.trim().split('\n').at(-1) || `the command exited with code ${exitCode}`;
  return { lines: after('line'), ...(runs === undefined ? {} : { runs }), ...(exitCode === 0 ? {} : { failed }) };
}

const SERVES = programText(new URL('./serves.sh', import.meta.url));

export const queryNtpClients = ({ host }: { readonly host: Host }) =>
  ask.command(['sh', '-c', SERVES, 'serves', distributionOf(host).chrony.config], {
    parse: read,
  });

/** Returns the reason why the change could cut off this host's NTP clients, or undefined if it is safe. */
function refusal({ runs, lines, failed }: Serves, { program }: Params): string | undefined {
  if (failed !== undefined) return `could not be checked for time clients: ${failed}`;
  if (runs !== undefined) {
    // serves.sh prints the name of the process if it finds no Debian package.
    const advice = runs === 'ntpd' ? 'stop and disable it' : `run "apt-get remove ${runs}" on the host`;
    return `runs ${runs}, which conflicts with ${program} and may be serving time to other hosts: check its clients, then ${advice}`;
  }
  const allowed = lines.find((line) => line.startsWith('allow'));
  if (program === 'chrony' || allowed === undefined) return undefined;
  return `serves time to other hosts with chrony ("${allowed}"), which ${program} cannot do: set \`program: 'chrony'\``;
}

export function decide(params: Params, serves: Answers<Serves>): Decision {
  const hosts = Object.entries(serves).flatMap(([host, answer]) => {
    if (answer.is !== 'value') return [];
    const reason = refusal(answer.value, params);
    return [[host, reason === undefined ? { kept: answer.value.lines } : { refused: `${host} ${reason}` }] as const];
  });
  return { hosts: Object.fromEntries(hosts) };
}

/**
 * Returns the configuration lines to preserve on a host.
 * @throws RoleError if the host's NTP clients would lose their server
 */
export function keptOn(host: string, { hosts }: Decision): readonly string[] {
  const decision = hosts?.[host] ?? { kept: [] };
  if ('refused' in decision) throw new RoleError('bad_params', decision.refused);
  return decision.kept;
}
