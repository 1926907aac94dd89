import { createHash } from 'node:crypto';
import { type Host, type Observed, parsedFile, ResourceError, succeeded } from '@rolecall/roles/provider';
import { dryRun, type Foreseen } from './dry-run.ts';
import { KUBECTL_MISSING, kubectlMissing, unanswered } from './failure.ts';
import { foundOf, type ObjectState, OWNER, REFUSED, SHORT, UNFINISHED } from './found.ts';
import { ask, type Cluster, hasCluster, isNotInstalled, isNowhere, objectsIn } from './kubectl.ts';
import { declaredOn, encoded, identity, isSame, type KubeObject, marked } from './manifest.ts';
import { readinessOf } from './readiness.ts';
import { withoutKubeconfig, withoutProgram } from './unreadable.ts';

/** Returns the ID that marks this host's objects. It derives from the machine ID, because a host can be renamed. */
export async function hostMark(host: Host): Promise<string> {
  const digest = (bytes: Uint8Array) =>
    createHash('sha256').update('rolecall ').update(bytes).digest('hex').slice(0, 16);
  return (await parsedFile(host, '/etc/machine-id', digest)) ?? 'unknown';
}

/** Fetches the given objects, omitting those that do not exist. */
export async function liveObjects(
  cluster: Cluster,
  requested: readonly KubeObject[],
  ...options: readonly string[]
): Promise<readonly KubeObject[]> {
  const args = ['get', '--ignore-not-found', '--output=json', ...options];
  const completed = await ask(cluster, args, requested.map(identity));
  if (isNotInstalled(completed)) throw kubectlMissing();
  if (succeeded(completed) || isNowhere(completed)) return objectsIn(completed);
  throw unanswered(completed);
}

/** Objects per kubectl call. Larger batches would exceed the timeout for queries. */
export const BATCH_SIZE = 200;

/** Reads objects of one cluster, using one `get` and one dry run per batch. */
export async function inspectObjects(
  cluster: Cluster,
  manifests: readonly KubeObject[],
): Promise<readonly Observed<ObjectState>[]> {
  if (!(await hasCluster(cluster))) return manifests.map(() => withoutKubeconfig(cluster.kubeconfig));
  const found: Observed<ObjectState>[] = [];
  try {
    for (let start = 0; start < manifests.length; start += BATCH_SIZE) {
      found.push(...(await readBatch(cluster, manifests.slice(start, start + BATCH_SIZE))));
    }
  } catch (error) {
    if (!(error instanceof ResourceError) || error.code !== KUBECTL_MISSING) throw error;
    return manifests.map(() => withoutProgram('kubectl'));
  }
  return found;
}

async function readBatch(
  cluster: Cluster,
  manifests: readonly KubeObject[],
): Promise<readonly Observed<ObjectState>[]> {
  const live = await liveObjects(cluster, manifests);
  const mark = await hostMark(cluster.host);
  const pairs = manifests.map((declared) => ({
    manifest: encoded(declared),
    now: live.find((other) => isSame(declared, other)),
  }));
  const existing = pairs.filter(({ now }) => now !== undefined);
  const foreseen = await dryRun(
    cluster,
    existing.map(({ manifest }) => marked(manifest, mark)),
  );
  const byPair = new Map(existing.map((pair, index) => [pair, foreseen[index]]));
  return pairs.map((pair) => {
    const { manifest, now } = pair;
    const predicted = byPair.get(pair);
    if (now === undefined || predicted === undefined) return { is: 'absent' };
    return { is: 'present', state: stateOf(manifest, now, predicted, mark) };
  });
}

function stateOf(manifest: KubeObject, now: KubeObject, predicted: Foreseen, mark: string): ObjectState {
  const readiness = readinessOf(now);
  const isShort = readiness.is === 'progressing' && readiness.settled;
  const owner = declaredOn(now);
  return {
    ...foundOf(manifest, now, 'after' in predicted ? predicted.after : undefined),
    [REFUSED]: 'refused' in predicted ? predicted.refused : null,
    [UNFINISHED]: readiness.is === 'ready' || isShort ? null : readiness.why,
    [SHORT]: isShort,
    [OWNER]: owner !== undefined && owner !== mark,
  };
}
