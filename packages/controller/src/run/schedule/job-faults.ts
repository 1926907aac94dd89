import type { Fault } from '@rolecall/protocol';
import type { InstanceState } from '../state/instance-state.ts';

/** Returns the error for a health check or done-probe that timed out. */
export function notProven({ instance, job }: InstanceState, why: string | undefined): Fault {
  if (job === null) return { code: 'not_up', message: `health check failed on ${instance}: ${why}` };
  return { code: 'not_done', message: `${job.use}.${job.name} ran, but its \`done\` probe still fails: ${why}` };
}

/** Returns the error for a job whose host was lost, leaving its result unknown. */
export const lostJob = ({ job, host }: InstanceState): Fault => ({
  code: 'job_unknown',
  message: `${host} disconnected during ${job?.use}.${job?.name} and did not reconnect in time`,
  hint: `the job may still be running; apply again when ${host} reconnects, or record its outcome with: controller jobs`,
});
