import type { CodeTable } from '../entry.ts';

/** Reasons why a run, a rollout or a job stopped. */
export const RUN_ERRORS = {
  abandoned: {
    meaning: 'The command that ran Ansible stopped reporting to the controller.',
    hint: 'check whether it was killed or lost its connection, and run it again',
  },
  ansible_failed: {
    meaning: 'Ansible exited with an error.',
    hint: "see Ansible's own output, which the controller does not store",
  },
  bad_output: {
    meaning: 'A step produced output that later steps cannot use.',
    hint: 'check what the step prints',
  },
  cancelled: {
    meaning: 'The run was cancelled.',
    hint: 'start it again if it is still needed',
  },
  cluster_unhealthy: {
    meaning: "The configuration was applied, but the cluster's health check failed afterwards.",
    hint: 'repair or replace the unhealthy members, then apply again',
    manual: 'how-to/apply/when-something-fails#cluster-health-check-failed',
  },
  deadlock: {
    meaning: 'Instances wait for each other, so the run cannot continue.',
    hint: 'remove one of the dependencies that the message lists',
    manual: 'how-to/apply/when-something-fails#deadlock--waits-for-',
  },
  health_unknown: {
    meaning: 'A rollout could not tell whether a changed host is healthy.',
    hint: 'fix what prevents the health checks, and apply again',
    manual: 'how-to/apply/rollouts#when-a-rollout-fails',
  },
  job_at_work: {
    meaning: 'The job is still running, so its outcome cannot be recorded.',
    hint: 'wait for its run to finish',
  },
  job_unknown: {
    meaning: 'Rolecall does not know whether a job finished, so it does not run it again.',
    hint: "check the job's effect on the host, then record its outcome; see: controller jobs",
    manual: 'how-to/roles/jobs-and-locks#jobs-with-an-unknown-outcome',
  },
  lock_held: {
    meaning: 'The lock belongs to a run that is still in progress.',
    hint: 'wait for that run, or cancel it',
    manual: 'how-to/roles/jobs-and-locks#locks',
  },
  locked: {
    meaning: 'An unfinished recipe or a job with an unknown outcome holds a lock that this work needs.',
    hint: 'list the locks with: controller locks',
  },
  no_canary: {
    meaning: 'The host was skipped because its canary did not succeed, so the change is untested.',
    hint: 'fix the canary, and apply again',
  },
  no_job: {
    meaning: 'The use has no job with that name.',
    hint: 'list jobs with: controller jobs',
  },
  not_asked: {
    meaning: "A job's `done` probe could not run.",
    hint: 'check the host that runs the job, and apply again',
  },
  not_begun: {
    meaning:
      'A cleanup step was skipped because no earlier step had started, or an upload was continued before it was started.',
    hint: 'run the command again from the start',
  },
  not_checked: {
    meaning: 'A check did not run to its end, so its result is unknown.',
    hint: 'fix the cause, and run the check again',
  },
  not_done: {
    meaning: 'A job ran, but its `done` probe still fails.',
    hint: "check the job's output and its probe",
  },
  not_fixed: {
    meaning: 'After patching, a vulnerability is not known to be fixed on some hosts.',
    hint: 'check for holds, outdated mirrors and pending restarts',
  },
  not_in_time: {
    meaning: 'A condition was not met before its time limit.',
    hint: 'check why the condition is not met, or allow more time',
  },
  not_judged: {
    meaning: 'A host was changed, but the run ended before its health had been watched for long enough.',
    hint: "check the host's health yourself",
  },
  not_staged: {
    meaning: 'A member did not receive the files that had to be in place first, so this work was skipped.',
    hint: 'fix the member that failed, and apply again',
  },
  not_together: {
    meaning: 'The members of a cluster must get this change together, but some of them cannot take part.',
    hint: 'include every member, and check that all of them are connected and healthy',
    manual: 'how-to/apply/when-something-fails#a-member-of-a-cluster-is-down',
  },
  not_up: {
    meaning: "An instance's health check failed.",
    hint: "check the service's log on the host, fix the cause, and apply again",
    manual: 'how-to/apply/when-something-fails',
  },
  not_whole: {
    meaning: 'A cluster or service is already unhealthy, so Rolecall does not disturb it further.',
    hint: 'repair it, then run the same command again',
  },
  package_lists: {
    meaning: 'Updates may be missing after patching, because the package lists could not be fetched.',
    hint: 'fix the cause and patch again, or use --no-refresh to accept the old lists',
  },
  restarted: {
    meaning: 'The controller restarted during work that cannot be resumed.',
    hint: 'run the command again',
  },
  restored: {
    meaning: 'The controller was restored from a backup that was taken during this run.',
    hint: 'plan again to see what remains',
  },
  rollout_stopped: {
    meaning: 'The rollout stopped before it reached every host.',
    hint: 'fix the hosts that failed, and apply again',
    manual: 'how-to/apply/rollouts#when-a-rollout-fails',
  },
  run_ended: {
    meaning: 'The run has ended or was cancelled.',
    hint: 'look at the run for the reason',
  },
  side_effect: {
    meaning: 'A change stopped or broke something else on the host.',
    hint: 'remove the cause, and start the stopped service',
    manual: 'how-to/apply/check-a-change#side-effects',
  },
  stale_lists: {
    meaning: 'The plan may miss updates, because the package lists could not be fetched.',
    hint: 'fix the cause and patch again, or use --no-refresh to accept the old lists',
  },
  too_many_down: {
    meaning: 'The change would take down more members of a cluster at once than it allows.',
    hint: 'repair the members that are down, or accept an outage with --allow-downtime',
    manual: 'how-to/apply/when-something-fails#a-member-of-a-cluster-is-down',
  },
  host_failed: {
    meaning: 'The instance was skipped because its host had failed earlier in the run. The other hosts continued.',
    hint: 'fix that failure, and run the command again',
  },
  too_many_failed: {
    meaning: 'The instance was skipped because too many others had failed.',
    hint: 'fix the failed instances, and apply again',
  },
  unhealthy: {
    meaning: 'A host became unhealthy after it was changed.',
    hint: 'fix the cause, or roll the change back',
    manual: 'how-to/apply/rollouts#when-a-rollout-fails',
  },
  upstream: {
    meaning: 'The instance was skipped because something that it depends on did not succeed.',
    hint: 'fix that failure, and run the command again',
  },
} as const satisfies CodeTable;
