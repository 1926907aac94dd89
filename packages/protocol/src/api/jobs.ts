import { z } from 'zod';
import { HostName, InstanceId, JobName, RunId, UseName } from '../ids.ts';
import { LockName } from '../lock.ts';
import { answers } from './route.ts';

const site = z.string().max(63);

/** The recorded state of a job. A `begun` or `interrupted` job may or may not have taken effect. */
export const JobRow = z.strictObject({
  site,
  use: UseName,
  job: JobName,
  state: z.enum(['begun', 'interrupted', 'succeeded', 'failed']),
  key: z.string().nullable(),
  run: RunId,
  host: HostName.nullable(),
  at: z.number(),
});
export type JobRow = z.infer<typeof JobRow>;

/** A lock held by a run in progress, or for a job whose outcome is unknown. */
export const LockRow = z.strictObject({
  name: LockName,
  site,
  run: RunId,
  holder: InstanceId,
  since: z.number(),
  open: z.boolean(),
});
export type LockRow = z.infer<typeof LockRow>;

/** Methods for cluster jobs and locks. */
export const jobRoutes = {
  /** Lists the recorded jobs and their states. */
  'jobs.list': answers('view', z.strictObject({}), z.array(JobRow)),
  /** Marks a job as done, or as needing to run again. `site` may be null if only one site has the job. */
  'jobs.settle': answers(
    'operate',
    z.strictObject({ use: UseName, job: JobName, site: site.nullable(), as: z.enum(['done', 'again']) }),
    z.strictObject({ site }),
  ),
  /** Lists the locks that are held. */
  'locks.list': answers('view', z.strictObject({}), z.array(LockRow)),
  /** Releases a lock that a run left behind. */
  'locks.release': answers(
    'operate',
    z.strictObject({ name: LockName, site: z.string().max(256).optional() }),
    z.strictObject({ released: z.boolean() }),
  ),
} as const;
