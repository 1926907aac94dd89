import type { Host } from '../../contract/host.ts';
import { commandFailed, succeeded } from '../../host/checked.ts';

/** Returns the output of `apt-cache policy`, split into one block per package that apt knows. */
async function policiesOf(host: Host, names: readonly string[]): Promise<readonly (readonly [string, string])[]> {
  if (names.length === 0) return [];
  const argv = ['apt-cache', 'policy', ...names];
  const result = await host.query(argv);
  if (!succeeded(result)) throw commandFailed('listing the available versions failed', argv, result);
  return [...result.stdout.matchAll(/^(\S+):\n((?: .*\n?)*)/gm)].map(([, name = '', block = '']) => [name, block]);
}

/** Returns the version that apt would install for each package. Unknown packages are omitted. */
export async function candidatesOf(host: Host, names: readonly string[]): Promise<ReadonlyMap<string, string>> {
  return new Map(
    (await policiesOf(host, names)).flatMap(([name, block]) => {
      const version = /^ {2}Candidate: (\S+)$/m.exec(block)?.[1];
      return version === undefined || version === '(none)' ? [] : [[name, version] as const];
    }),
  );
}

/** Returns the packages that have a version marked like `1.2 500 (phased 10%)`. */
export async function phasedAmong(host: Host, names: readonly string[]): Promise<ReadonlySet<string>> {
  const policies = await policiesOf(host, names);
  return new Set(policies.filter(([, block]) => /\(phased \d+%\)/.test(block)).map(([name]) => name));
}

/** Returns the versions in the package lists, newest first. A version that is merely installed does not count. */
export async function availableVersions(
  host: Host,
  names: readonly string[],
): Promise<ReadonlyMap<string, readonly string[]>> {
  return new Map((await policiesOf(host, names)).map(([name, block]) => [name, versionsIn(block)]));
}

/** Matches a row of the version table whose first source is a repository, and not dpkg's status file. */
const OFFERED = /^ (?:\*\*\*| {3}) (\S+) -?\d+.*\n +-?\d+ [^/\s]/gm;

/** Returns the versions that repositories offer, given the output of `apt-cache policy` for one package. */
export const versionsIn = (policy: string): readonly string[] => [
  ...new Set([...policy.matchAll(OFFERED)].flatMap(([, version = '']) => version)),
];
