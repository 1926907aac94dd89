import { diagnostic } from '@rolecall/protocol/diagnostic';
import type { KeptJob } from '../../../plan/jobs/kept-jobs.ts';
import { warned } from '../../../plan/notes.ts';
import { appliedUses, type Check } from './check.ts';

/** Warns about the jobs whose effects come from another version than the one that is applied. */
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
