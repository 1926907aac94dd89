import { diagnostic } from '@rolecall/protocol/diagnostic';
import type { KeptJob } from '../../../plan/jobs/kept-jobs.ts';
import { warned } from '../../../plan/notes.ts';
import { appliedUses, type Check } from './check.ts';

/** Warns about jobs that last ran in another version of the site. */
export const keptJobs: Check = {
  report: (plan) =>
    appliedUses(plan).flatMap(({ use, jobs }) =>
      jobs.flatMap(({ job, warning }: KeptJob) =>
        warning === undefined
          ? []
          : warned(use, diagnostic('job_of_other_version', `the job ${use}.${job} ${warning}`)),
      ),
    ),
};
