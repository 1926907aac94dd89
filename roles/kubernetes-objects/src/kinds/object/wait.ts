import { setTimeout as sleep } from 'node:timers/promises';
import { type Host, ResourceError } from '@rolecall/roles/provider';
import { type Trouble, troubleOf } from './diagnosis.ts';
import { liveObjects } from './inspect.ts';
import type { Cluster } from './kubectl.ts';
import { type KubeObject, nameOf } from './manifest.ts';
import { manifestOf, type Params } from './params.ts';
import { type Readiness, readinessOf } from './readiness.ts';

/** Polling intervals in milliseconds. They grow because each poll starts a process. */
const MIN_INTERVAL_MS = 500;
const MAX_INTERVAL_MS = 5_000;

/** Uses the host's own clock if it has one, so that tests do not have to wait. */
const pause = async (host: Host, ms: number): Promise<void> => (host.pause ? host.pause(ms) : sleep(ms));

/** Waits until an object is ready. Throws with diagnostics from its pods if it fails or times out. */
export async function untilReady(host: Host, params: Params): Promise<void> {
  const cluster = { host, kubeconfig: params.kubeconfig };
  const started = performance.now();
  let paused = 0;
  for (let ms = MIN_INTERVAL_MS; ; ms = Math.min(ms * 1.5, MAX_INTERVAL_MS)) {
    const { readiness, object } = await poll(cluster, params);
    if (readiness.is === 'ready') return;
    const timedOut = Math.max(paused, performance.now() - started) >= params.timeoutMs;
    if (readiness.is === 'failed' || timedOut) throw await notReady(cluster, params, readiness, object);
    await pause(host, ms);
    paused += ms;
  }
}

interface PollResult {
  readonly readiness: Readiness;
  readonly object?: KubeObject;
}

/** Polls once. Errors count as "not ready", because the API server may be restarting. */
async function poll(cluster: Cluster, params: Params): Promise<PollResult> {
  try {
    const [object] = await liveObjects(cluster, [manifestOf(params)]);
    if (object !== undefined) return { readiness: readinessOf(object), object };
    return { readiness: { is: 'failed', why: 'it was deleted' } };
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error);
    return { readiness: { is: 'progressing', why, settled: false } };
  }
}

async function notReady(
  cluster: Cluster,
  params: Params,
  readiness: Exclude<Readiness, { is: 'ready' }>,
  object: KubeObject | undefined,
): Promise<ResourceError> {
  const name = nameOf(manifestOf(params));
  const trouble: Trouble = object === undefined ? { lines: [] } : await troubleOf(cluster, object);
  const seconds = Math.round(params.timeoutMs / 1000);
  const summary = readiness.is === 'failed' ? `${name} failed` : `${name} was not ready within ${seconds} s`;
  return new ResourceError('kubernetes_not_ready', `${summary}: ${readiness.why}`, {
    command: trouble.command,
    lastLines: trouble.lines,
    hint: hintOf(params, readiness),
    concerns: [params],
  });
}

function hintOf({ manifest, kubeconfig }: Params, { is }: Readiness): string {
  const { namespace, name } = manifest.metadata;
  const flags = `--kubeconfig=${kubeconfig}${namespace === undefined ? '' : ` --namespace=${namespace}`}`;
  if (manifest.kind !== 'Job') {
    return `Fix the errors that its pods report, or raise \`timeoutMs\`. For details, run: kubectl ${flags} describe ${manifest.kind.toLowerCase()} ${name}`;
  }
  if (is === 'progressing')
    return 'The Job is still running, and the next apply will wait for it again. Raise `timeoutMs` to wait longer.';
  return `Fix the cause. To rerun the Job, run kubectl ${flags} delete job ${name}, then apply again.`;
}
