import { isDeepStrictEqual } from 'node:util';
import {
  type DiagnosticText,
  diagnostic,
  type Host,
  type Observed,
  type Provider,
  readTogether,
} from '@rolecall/roles/provider';
import { applyAll } from './apply.ts';
import { deleteOwn } from './delete.ts';
import { ALSO, desiredStateOf, type ObjectState, OWNER, REFUSED, SHORT, UNFINISHED } from './found.ts';
import { inspectObjects } from './inspect.ts';
import { hasCluster } from './kubectl.ts';
import { encoded, holdsData, type JsonObject, nameOf } from './manifest.ts';
import { manifestOf, type Params } from './params.ts';
import { foresee, group } from './predict.ts';
import { capture, keptByUndo, restore } from './snapshot.ts';
import { UNREADABLE, unreadableWarnings } from './unreadable.ts';

const want = (params: Params): ObjectState => ({
  [UNREADABLE]: null,
  ...desiredStateOf(encoded(manifestOf(params))),
  [ALSO]: null,
  [REFUSED]: null,
  ...(params.wait ? { [UNFINISHED]: null } : {}),
});

/** Reads objects in batches, one cluster at a time. */
async function read(host: Host, declared: readonly Params[]): Promise<readonly Observed<ObjectState>[]> {
  const results = new Map<Params, Observed<ObjectState>>();
  for (const [kubeconfig, batch] of Map.groupBy(declared, (params) => params.kubeconfig)) {
    const found = await readTogether(batch, () => inspectObjects({ host, kubeconfig }, batch.map(manifestOf)));
    for (const [index, params] of batch.entries()) results.set(params, found[index] ?? { is: 'absent' });
  }
  const differing = declared.filter((params) => !isUpToDate(params, results.get(params)));
  for (const similar of Map.groupBy(differing, batchKey).values()) group(similar);
  return declared.map((params) => results.get(params) ?? { is: 'absent' });
}

/** Objects with the same key can share a kubectl call. */
const batchKey = ({ kubeconfig, force }: Params): string => `${force} ${kubeconfig}`;

const isUpToDate = (params: Params, found: Observed<ObjectState> | undefined): boolean =>
  found?.is === 'present' &&
  Object.entries(want(params)).every(([field, value]) => isDeepStrictEqual(found.state[field], value));

async function remove(host: Host, all: readonly Params[], always: boolean): Promise<void> {
  for (const [kubeconfig, batch] of Map.groupBy(all, (params) => params.kubeconfig)) {
    if (!(await hasCluster({ host, kubeconfig }))) continue;
    const kept = batch.map(manifestOf).find(holdsData);
    if (kept !== undefined && !always) {
      throw new Error(`${nameOf(kept)} may hold data, so it is not deleted: delete it yourself, or update the agent`);
    }
    await deleteOwn(host, batch);
  }
}

function rerunWarnings(params: Params): readonly DiagnosticText[] {
  const { apiVersion, kind, spec } = manifestOf(params);
  const ttl = (spec as JsonObject | undefined)?.ttlSecondsAfterFinished;
  if (apiVersion !== 'batch/v1' || kind !== 'Job' || typeof ttl !== 'number') return [];
  return [
    diagnostic('kubernetes_job_runs_again', 'once the cluster has deleted this Job, the next apply runs it again'),
  ];
}

/** Manages Kubernetes objects with server-side apply, and plans with server-side dry runs. */
export const provider: Provider<Params, ObjectState> = {
  together: true,
  textProperties: ['data'],
  holdsData: (params) => holdsData(manifestOf(params)),
  want,
  read,
  async write(host, changes) {
    await applyAll(
      host,
      changes.map(({ params }) => params),
    );
  },
  remove: (host, params, how) => remove(host, [params], how?.always === true),
  removeTogether: (host, all, { always }) => remove(host, all, always),
  /** An object counts as removed once another host has taken it over. */
  gone: (state) => state[OWNER] === true,
  foresee: (host, { params }) => foresee(host, params),
  warnings: (params, state) => [
    ...(state?.[SHORT] === true
      ? [diagnostic('pods_unavailable', 'not all of its pods are available')]
      : unreadableWarnings(state)),
    ...rerunWarnings(params),
  ],
  capture,
  unsaved: async (_, { params, state }) =>
    params.force && state !== undefined ? 'any values that `force` took from another field manager' : undefined,
  keptByUndo,
  restore,
};
