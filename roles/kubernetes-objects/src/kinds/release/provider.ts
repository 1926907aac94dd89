import { isDeepStrictEqual } from 'node:util';
import {
  type DiagnosticText,
  diagnostic,
  type Host,
  type Observed,
  type ParamsOf,
  type Prior,
  type Provider,
  readEach,
  readTogether,
  succeeded,
} from '@rolecall/roles/provider';
import { warnedIn } from '../object/diagnosis.ts';
import { fieldsOf } from '../object/fields.ts';
import type { Json, JsonObject } from '../object/manifest.ts';
import { UNREADABLE, unreadableWarnings, withoutKubeconfig, withoutProgram } from '../object/unreadable.ts';
import { editWarnings } from './edits.ts';
import {
  describedAs,
  digestIn,
  helm,
  helmError,
  type ListedRelease,
  listReleases,
  queryJson,
  revisionOf,
  valuesOf,
} from './helm.ts';
import type { release } from './resource.ts';
import { installedVersion, listFlags, requiredVersion, rollbackFlag } from './version.ts';

type Params = ParamsOf<typeof release>;
/** Holds `version`, `chart` (its checksum), `status`, `also set`, and each value as `values.PATH`. */
type ReleaseState = Readonly<Record<string, Json>>;

const EXTRA_VALUES = 'also set';
/** Warnings about its objects. They are not compared, because an autoscaler may change a field on purpose. */
const EDITS = 'edits';
const UNKNOWN_DIGEST = 'unknown';
const valueFields = ({ values }: Pick<Params, 'values'>): ReleaseState =>
  Object.fromEntries([...fieldsOf({ values: values as JsonObject })].filter(([path]) => path !== 'values'));

const findRelease = (releases: readonly ListedRelease[], { name, namespace }: Params): ListedRelease | undefined =>
  releases.find((listed) => listed.name === name && listed.namespace === namespace);

/** Helm joins chart name and version with a dash. Both may contain dashes, so they cannot be split reliably. */
const versionIn = ({ chart }: ListedRelease, desired: string): string =>
  chart.endsWith(`-${desired}`) ? desired : chart;

async function readOne(
  host: Host,
  params: Params,
  releases: readonly ListedRelease[],
): Promise<Observed<ReleaseState>> {
  const found = findRelease(releases, params);
  if (found === undefined) return { is: 'absent' };
  const current = valueFields({ values: await valuesOf(host, params) });
  const desired = valueFields(params);
  const extra = Object.keys(current).filter((path) => !Object.hasOwn(desired, path));
  const state = {
    version: versionIn(found, params.version),
    ...(params.digest === undefined ? {} : { chart: await digestOf(host, params) }),
    status: found.status,
    [EXTRA_VALUES]: extra.length === 0 ? null : extra,
    ...(host.isPlan && found.status === 'deployed' ? { [EDITS]: [...(await editWarnings(host, params))] } : {}),
  };
  return { is: 'present', state: { ...current, ...state } };
}

async function digestOf(host: Host, params: Params): Promise<string> {
  const revision = await revisionOf(host, params);
  return (revision && digestIn(revision)) ?? UNKNOWN_DIGEST;
}

async function readCluster(
  host: Host,
  kubeconfig: string,
  declared: readonly Params[],
): Promise<readonly Observed<ReleaseState>[]> {
  if ((await host.stat(kubeconfig)) === undefined) return declared.map(() => withoutKubeconfig(kubeconfig));
  const version = await installedVersion(host);
  if (version === undefined) return declared.map(() => withoutProgram('helm'));
  const releases = await listReleases(host, kubeconfig, listFlags(version));
  return readEach(declared, (params) => readOne(host, params, releases));
}

async function read(host: Host, declared: readonly Params[]): Promise<readonly Observed<ReleaseState>[]> {
  const results = new Map<Params, Observed<ReleaseState>>();
  for (const [kubeconfig, group] of Map.groupBy(declared, (params) => params.kubeconfig)) {
    const found = await readTogether(group, () => readCluster(host, kubeconfig, group));
    for (const [index, params] of group.entries()) results.set(params, found[index] ?? { is: 'absent' });
  }
  return declared.map((params) => results.get(params) ?? { is: 'absent' });
}

/** Helm enforces `--timeout` itself. This margin only matters if Helm hangs. */
const TIMEOUT_MARGIN_MS = 120_000;

const commandFor = (params: Params, ...args: readonly string[]): readonly string[] =>
  helm(params, ...args, `--namespace=${params.namespace}`, `--timeout=${params.timeoutMs}ms`);

async function run(host: Host, params: Params, action: string, argv: readonly string[], input?: string): Promise<void> {
  // An upgrade that times out may take just as long again to roll back.
  const timeoutMs = 2 * params.timeoutMs + TIMEOUT_MARGIN_MS;
  const completed = await host.run({ argv, timeoutMs, ...(input === undefined ? {} : { input }) });
  if (succeeded(completed)) return;
  const events = await warnedIn({ host, kubeconfig: params.kubeconfig }, params.namespace);
  throw helmError(`the release ${params.namespace}/${params.name} could not be ${action}`, argv, completed, events);
}

/** Passes the values on stdin to keep them out of the process list. */
async function install(host: Host, params: Params): Promise<void> {
  const { name, chart, version, digest, values } = params;
  const argv = commandFor(
    params,
    ...['upgrade', '--install', name, chart, `--version=${version}`, '--values=-', '--reset-values'],
    ...(digest === undefined ? [] : [`--description=${describedAs(digest)}`]),
    ...[rollbackFlag(await requiredVersion(host)), '--wait', '--wait-for-jobs', '--hide-notes', '--history-max=10'],
  );
  await run(host, params, 'installed or upgraded', argv, JSON.stringify(values));
}

async function uninstall(host: Host, params: Params): Promise<void> {
  await requiredVersion(host);
  await run(host, params, 'uninstalled', commandFor(params, 'uninstall', params.name, '--ignore-not-found', '--wait'));
}

async function capture(host: Host, params: Params): Promise<Prior> {
  if ((await host.stat(params.kubeconfig)) === undefined) return { state: { revision: null } };
  const releases = await listReleases(host, params.kubeconfig, listFlags(await requiredVersion(host)));
  const found = findRelease(releases, params);
  // `helm uninstall --keep-history` leaves a release in the list, but rolling back to it would install it again.
  if (found === undefined || found.status === 'uninstalled') return { state: { revision: null } };
  return { state: { revision: (await revisionOf(host, params))?.revision ?? null } };
}

/** Returns the names of the PersistentVolumeClaims that uninstalling the release would delete. */
async function claimsOf(host: Host, params: Params): Promise<readonly string[]> {
  const selector = '--selector=app.kubernetes.io/managed-by=Helm';
  const argv = ['kubectl', `--kubeconfig=${params.kubeconfig}`, `--namespace=${params.namespace}`, 'get'];
  const list = await queryJson(host, [...argv, 'persistentvolumeclaims', selector, '--output=json']);
  const { items = [] } = list as unknown as { readonly items?: readonly Claim[] };
  return items.filter((claim) => isDeletedWith(params, claim)).map(({ metadata }) => metadata.name);
}

interface Claim {
  readonly metadata: { readonly name: string; readonly annotations?: Readonly<Record<string, string>> };
}
const isDeletedWith = ({ name }: Params, { metadata: { annotations = {} } }: Claim): boolean =>
  annotations['meta.helm.sh/release-name'] === name && annotations['helm.sh/resource-policy'] !== 'keep';

/** Manages Helm releases. Helm itself waits for readiness and rolls back a failed upgrade. */
export const provider: Provider<Params, ReleaseState> = {
  want: (params) => ({
    [UNREADABLE]: null,
    version: params.version,
    ...(params.digest === undefined ? {} : { chart: params.digest }),
    status: 'deployed',
    [EXTRA_VALUES]: null,
    ...valueFields(params),
  }),
  read,
  async write(host, changes) {
    for (const { params } of changes) await install(host, params);
  },
  remove: uninstall,
  warnings: (_, state) => [...unreadableWarnings(state), ...((state?.[EDITS] ?? []) as readonly DiagnosticText[])],
  async affects(host, { params, going }) {
    const claims = going ? await claimsOf(host, params) : [];
    return claims.map((claim) =>
      diagnostic('deletes_volume_claim', `the PersistentVolumeClaim ${claim} and its data will also be deleted`),
    );
  },
  capture,
  async restore(host, params, { state = {} }) {
    const { revision } = state;
    if (typeof revision !== 'number') return uninstall(host, params);
    if (isDeepStrictEqual(await capture(host, params), { state })) return;
    await run(host, params, 'rolled back', commandFor(params, 'rollback', params.name, String(revision), '--wait'));
  },
};
