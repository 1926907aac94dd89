import type { PackageStep } from '@rolecall/protocol/package-transaction';
import type { Completed, Host } from '../../contract/host.ts';
import { DNF_BRIDGE } from '../../generated/programs.ts';
import { commandFailed, lastLines, succeeded } from '../../host/checked.ts';
import { systemPython } from '../../host/family.ts';
import type { Upgradable } from '../manager.ts';

/** The replies of dnf-bridge.py, by action. */
interface Replies {
  readonly simulate: { readonly steps: readonly PackageStep[]; readonly expired: readonly string[] };
  readonly commit: object;
  readonly download: object;
  readonly offers: {
    readonly offers: Readonly<Record<string, { readonly candidate: string; readonly versions: readonly string[] }>>;
  };
  readonly updates: {
    readonly updates: readonly Upgradable[];
    readonly hasAdvisories: boolean;
    /** When the oldest metadata was last confirmed, in seconds since the epoch. Null if no repository is enabled. */
    readonly fetchedAt: number | null;
  };
  readonly automatic: { readonly names: readonly string[] };
}

export interface DnfFailure {
  readonly code:
    | 'not_found'
    | 'virtual'
    | 'duplicate'
    | 'changed'
    | 'locked'
    | 'no_metadata'
    | 'download'
    | 'scriptlet'
    | 'incomplete'
    | 'failed';
  readonly message: string;
  /** The package that caused it. */
  readonly name: string | null;
  readonly output: readonly string[];
}

/** `skipped` lists the optional repositories that have no metadata. */
export type Reply<Action extends keyof Replies> =
  | (Replies[Action] & { readonly skipped: readonly string[]; readonly failure?: undefined })
  | { readonly failure: DnfFailure };

/** dnf needs several hundred megabytes, and would stall under the memory limit of the agent's own unit. */
export const OWN_SCOPE = [
  'systemd-run',
  '--scope',
  '--quiet',
  '--collect',
  '--slice=rolecall-steps.slice',
  '--description=dnf',
  '--',
];

const SLOW_QUERY_MS = 600_000;

export const bridgeArgv = (python: string): readonly string[] => [python, '-I', '-c', DNF_BRIDGE];

/** @throws ResourceError if the bridge crashed or timed out */
export function parseReply<Action extends keyof Replies>(what: string, completed: Completed): Reply<Action> {
  const line = completed.stdout.split('\n').findLast((text) => text.startsWith('{"'));
  if (!succeeded(completed) || line === undefined) throw commandFailed(what, ['dnf'], completed);
  const reply = JSON.parse(line) as Reply<Action>;
  if (reply.failure === undefined) return reply;
  return { failure: { ...reply.failure, output: lastLines({ stdout: '', stderr: completed.stderr }) } };
}

/** Queries dnf's cached metadata. An apply repeats a query that timed out, with a longer limit. */
export async function queryDnf<Action extends Exclude<keyof Replies, 'commit' | 'download'>>(
  host: Host,
  what: string,
  action: Action,
  request: object,
): Promise<Reply<Action>> {
  const [argv, input] = [bridgeArgv(await systemPython(host)), JSON.stringify({ ...request, action })];
  // A simulated copy of the host has no systemd.
  const scope = (await host.stat('/run/systemd/private')) === undefined ? [] : OWN_SCOPE;
  const quick = await host.query([...scope, ...argv], { input });
  if (!quick.timedOut) return parseReply(what, quick);
  return parseReply(what, await host.run({ argv, input, timeoutMs: SLOW_QUERY_MS }).catch(() => quick));
}
