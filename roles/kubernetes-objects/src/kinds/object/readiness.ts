import { groupOf, type Identified, type Json, type JsonObject, type KubeObject, table } from './manifest.ts';

export type Readiness =
  | { readonly is: 'ready' }
  /** `settled` is true if the rollout of this spec has finished and only some pods are unavailable. */
  | { readonly is: 'progressing'; readonly why: string; readonly settled: boolean }
  /** Waiting longer will not help. */
  | { readonly is: 'failed'; readonly why: string };

const READY: Readiness = { is: 'ready' };
const progressing = (why: string, settled = false): Readiness => ({ is: 'progressing', why, settled });

/** The pod counts of a workload. */
interface Pods {
  readonly wanted: number;
  readonly updated: number;
  readonly available: number;
  /** Pods that still run an earlier spec. */
  readonly old: number;
}

const count = (value: Json | undefined, fallback = 0): number => (typeof value === 'number' ? value : fallback);

interface Condition {
  readonly type: string;
  readonly status: string;
  readonly reason?: string;
  readonly message?: string;
}

export const conditionsOf = (object: JsonObject): readonly Condition[] => {
  const { conditions } = table(object.status);
  return Array.isArray(conditions) ? (conditions as unknown as readonly Condition[]) : [];
};

const trueCondition = (object: JsonObject, type: string): Condition | undefined =>
  conditionsOf(object).find((condition) => condition.type === type && condition.status === 'True');

const describeCondition = ({ reason, message }: Condition): string => [reason, message].filter(Boolean).join(': ');

function rollout(object: JsonObject, { wanted, updated, available, old }: Pods): Readiness {
  const { generation } = table(object.metadata);
  if (count(table(object.status).observedGeneration) < count(generation))
    return progressing('no controller has observed it yet; check that kube-controller-manager is running');
  const stuck = conditionsOf(object).find(({ reason }) => reason === 'ProgressDeadlineExceeded');
  if (updated >= wanted && available >= wanted && old === 0) return READY;
  if (stuck !== undefined) return { is: 'failed', why: describeCondition(stuck) };
  if (updated < wanted) return progressing(`${updated} of ${wanted} pods are up to date`);
  if (old > 0) return progressing('old pods have not terminated yet');
  return progressing(`${available} of ${wanted} pods are available`, available > 0);
}

const CHECKS: Readonly<Record<string, (object: JsonObject) => Readiness>> = {
  'apps/Deployment'(object) {
    const { spec, status } = { spec: table(object.spec), status: table(object.status) };
    // A paused Deployment does not roll out until it is resumed, so there is nothing to wait for.
    if (spec.paused === true) return READY;
    const updated = count(status.updatedReplicas);
    const old = count(status.replicas) - updated;
    return rollout(object, {
      wanted: count(spec.replicas, 1),
      updated,
      available: count(status.availableReplicas),
      old,
    });
  },
  'apps/StatefulSet'(object) {
    const { spec, status } = { spec: table(object.spec), status: table(object.status) };
    const wanted = count(spec.replicas, 1);
    const { type = 'RollingUpdate', rollingUpdate } = table(spec.updateStrategy);
    // Pods below the partition are not updated. With OnDelete, no pod is updated until it is deleted.
    const kept = type === 'OnDelete' ? wanted : Math.min(wanted, count(table(rollingUpdate).partition));
    const updated = Math.min(wanted, count(status.updatedReplicas) + kept);
    return rollout(object, { wanted, updated, available: count(status.availableReplicas), old: 0 });
  },
  'apps/DaemonSet'(object) {
    const status = table(object.status);
    const wanted = count(status.desiredNumberScheduled);
    const isOnDelete = table(table(object.spec).updateStrategy).type === 'OnDelete';
    const updated = isOnDelete ? wanted : count(status.updatedNumberScheduled);
    return rollout(object, { wanted, updated, available: count(status.numberAvailable), old: 0 });
  },
  'batch/Job'(object) {
    const failed = trueCondition(object, 'Failed');
    if (failed !== undefined) return { is: 'failed', why: describeCondition(failed) };
    if (trueCondition(object, 'Complete') !== undefined || table(object.spec).suspend === true) return READY;
    return progressing('the Job is not complete');
  },
  'apiextensions.k8s.io/CustomResourceDefinition': (object) =>
    trueCondition(object, 'Established') === undefined ? progressing('the definition is not established') : READY,
};

const checkFor = (object: Identified) => CHECKS[`${groupOf(object)}/${object.kind}`];

/** Returns true if the kind has a readiness check. All other objects are ready immediately. */
export const takesTime = (object: Identified): boolean => checkFor(object) !== undefined;

export const readinessOf = (object: KubeObject): Readiness => checkFor(object)?.(object) ?? READY;
