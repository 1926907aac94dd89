import type { AssignmentId, HostName, InstanceId, JobName, ResourceId, RunId, Sha256, Stage, UseName } from './ids.ts';

export const instanceId = (use: string, host: string): InstanceId => `${use}@${host}` as InstanceId;

export const resourceId = (kind: string, key: string): ResourceId => `${kind}:${key}` as ResourceId;

/** Splits an instance or job ID into its use and host. */
export function partsOfInstance(instance: InstanceId): { readonly use: UseName; readonly host: HostName } {
  const at = instance.indexOf('@');
  const [use] = instance.slice(0, at).split('.');
  return { use: use as UseName, host: instance.slice(at + 1) as HostName };
}

/** Returns the ID of a job on the host that runs it. */
export const jobOn = (use: UseName, job: JobName, host: HostName): InstanceId => `${use}.${job}@${host}` as InstanceId;

/** Returns a job's host-independent ID, `USE.JOB@-`. `-` is not a valid host name. */
export const jobId = (use: UseName, job: JobName): InstanceId => jobOn(use, job, '-' as HostName);

/** Returns the job name in an ID, or undefined if the ID is for an instance. */
export function jobOf(instance: InstanceId): JobName | undefined {
  const [, job] = instance.slice(0, instance.indexOf('@')).split('.');
  return job as JobName | undefined;
}

/** Returns the graph node's ID: the instance ID itself, or a job's ID without its host. */
export function nodeOf(instance: InstanceId): InstanceId {
  const job = jobOf(instance);
  return job === undefined ? instance : jobId(partsOfInstance(instance).use, job);
}

/** Returns the display name of an instance (`redis@db-1`), a job (`cassandra.schema`) or a whole use. */
export const titleOf = (instance: InstanceId): string => (instance.endsWith('@-') ? instance.slice(0, -2) : instance);

export const assignmentId = (run: RunId, instance: InstanceId, stage: Stage, attempt: number): AssignmentId =>
  `${run}/${instance}/${stage}/${attempt}` as AssignmentId;

/** Splits an assignment ID into its four parts. */
export function partsOfAssignment(assignment: AssignmentId): {
  readonly run: RunId;
  readonly instance: InstanceId;
  readonly stage: Stage;
  readonly attempt: number;
} {
  const [run, instance, stage, attempt] = assignment.split('/');
  return {
    run: run as RunId,
    instance: instance as InstanceId,
    stage: stage as Stage,
    attempt: Number(attempt),
  };
}

/** Whether a stage applies resources that the instance declares, unlike the actions of a drain or a job. */
export const appliesResources = (stage: Stage): boolean =>
  stage === 'prepare' || stage === 'stage' || stage === 'converge';

/** Placeholder bundle hash for runs that target hosts rather than a site. */
export const NO_BUNDLE = '0'.repeat(64) as Sha256;
