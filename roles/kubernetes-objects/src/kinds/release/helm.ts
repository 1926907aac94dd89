import { type Completed, type Host, ResourceError, succeeded } from '@rolecall/roles/provider';
import type { Json, JsonObject } from '../object/manifest.ts';

/** Identifies a release and its cluster. */
export interface ReleaseRef {
  readonly name: string;
  readonly namespace: string;
  readonly kubeconfig: string;
}

export const helm = ({ kubeconfig }: Pick<ReleaseRef, 'kubeconfig'>, ...args: readonly string[]): readonly string[] => [
  'helm',
  `--kubeconfig=${kubeconfig}`,
  ...args,
];

const outputLines = ({ stdout, stderr }: Completed): readonly string[] =>
  `${stdout}\n${stderr}`
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '');

const HINTS: readonly (readonly [RegExp, string])[] = [
  [
    /another operation .* is in progress/,
    'An earlier operation was interrupted. Run `helm rollback` for this release, or `helm uninstall` if it has only one revision, with the same --kubeconfig and --namespace. Then apply again.',
  ],
  [/namespaces? "?[^ ]*"? not found/, 'Declare the Namespace before the release.'],
  [
    /path ".*" not found|no such file/,
    'Declare the chart on this host before its release, for example as an `artifact`.',
  ],
  [
    /invalid ownership metadata/,
    'Objects of this chart already exist and do not belong to the release. Delete them, or add the labels that Helm lists.',
  ],
  [
    /Apply failed with \d+ conflict/,
    'Helm 4 does not overwrite fields that another field manager changed. Revert that change, or run `helm upgrade --force-conflicts` once.',
  ],
  [
    /connection refused|kubernetes cluster unreachable/i,
    'Check that the API server is running and reachable from this host.',
  ],
];
const DEFAULT_HINT = 'Check the logs of its pods, then correct the chart or its values, or raise `timeoutMs`.';

/** Builds the error for a failed command. The message starts with `summary`. */
export function helmError(
  summary: string,
  argv: readonly string[],
  completed: Completed,
  events: readonly string[] = [],
): ResourceError {
  const lines = outputLines(completed);
  // Helm 4 prints each joined error on its own line, so the last line may be only a fragment.
  const start = lines.findLastIndex((line) => line.startsWith('Error: '));
  const printed = lines.slice(start).join(' ').slice(0, 1000);
  const reason = completed.timedOut ? 'the command timed out' : printed || 'the command printed no error';
  const hint = HINTS.find(([pattern]) => lines.some((line) => pattern.test(line)))?.[1] ?? DEFAULT_HINT;
  return new ResourceError('helm_failed', `${summary}: ${reason.replace(/^Error: /, '')}`, {
    command: argv,
    lastLines: [...lines.slice(-10), ...events].slice(-20),
    hint,
  });
}

/** Runs a read-only command and parses its output as JSON. */
export async function queryJson(host: Host, argv: readonly string[]): Promise<Json> {
  const completed = await host.query(argv);
  if (succeeded(completed)) return JSON.parse(completed.stdout || 'null');
  throw helmError(`${argv[0]} failed`, argv, completed);
}

/** One entry of `helm list`. */
export interface ListedRelease {
  readonly name: string;
  readonly namespace: string;
  readonly status: string;
  /** Chart name and version, such as `web-1.4.0`. */
  readonly chart: string;
}

/** Lists the releases in all namespaces. `flags` come from `listFlags`. */
export async function listReleases(
  host: Host,
  kubeconfig: string,
  flags: readonly string[],
): Promise<readonly ListedRelease[]> {
  const argv = helm({ kubeconfig }, 'list', '--all-namespaces', ...flags, '--max=0', '--output=json');
  return (await queryJson(host, argv)) as unknown as readonly ListedRelease[];
}

/** Returns the user-supplied values of a release. Helm prints `null` if there are none. */
export async function valuesOf(host: Host, ref: ReleaseRef): Promise<JsonObject> {
  const argv = helm(ref, 'get', 'values', ref.name, `--namespace=${ref.namespace}`, '--output=json');
  return ((await queryJson(host, argv)) ?? {}) as JsonObject;
}

export interface Revision {
  readonly revision: number;
  readonly description: string;
}

/** Helm does not store the checksum of a chart's archive, so it is recorded in the revision's description. */
export const describedAs = (digest: string): string => `of the chart sha256:${digest}`;
export const digestIn = ({ description }: Revision): string | undefined =>
  /^of the chart sha256:([0-9a-f]{64})$/.exec(description)?.[1];

/** Returns the current revision, following rollbacks to the revision that they restored. */
export async function revisionOf(host: Host, ref: ReleaseRef): Promise<Revision | undefined> {
  const argv = helm(ref, 'history', ref.name, `--namespace=${ref.namespace}`, '--output=json');
  const history = (await queryJson(host, argv)) as unknown as readonly Revision[];
  let current = history.at(-1);
  for (let next = current; next !== undefined;) {
    current = next;
    const target = Number(/^Rollback to (\d+)$/.exec(next.description)?.[1]);
    next = history.find(({ revision }) => revision === target && revision < (current?.revision ?? 0));
  }
  return current;
}
