import type { CodeTable } from '../entry.ts';

/** Warnings from the controller about plans and runs. */
export const PLAN_WARNINGS = {
  backup_key_unprotected: {
    meaning:
      "The key to a site's backups exists only on the controller. If the controller is lost, those backups cannot be read.",
    hint: "set `recoveryKey` in the site's `backups`",
  },
  backup_may_lack_data: {
    meaning: 'The chosen backup may be incomplete, or may have been taken after the data was lost.',
    hint: 'check its date and size, or choose another one with --from',
  },
  controller_backup_unchanged: {
    meaning:
      "The site changes where the controller's own backups go, but this apply may not do that, because they contain every secret.",
    hint: 'have someone with those rights plan and apply the site',
  },
  cve_not_fixed: {
    meaning:
      'A package stays affected by the vulnerability, because its distribution has no fix that the host can install.',
    hint: 'mitigate it in another way, and patch again once there is a fix',
  },
  downloads_while_drained: {
    meaning:
      'A member could not download everything before it was taken out of service, so its downtime includes the downloads.',
    hint: 'fix the cause before the next change to this role',
  },
  downtime_allowed: {
    meaning: 'Rolecall would have refused this change or waited, but `--allow-downtime` permits it.',
    hint: 'if the service must stay up, plan again without --allow-downtime',
  },
  hosts_enrolled_again: {
    meaning:
      'Every host of a use with backups has been enrolled again. If they were reinstalled, an apply starts an empty service, and its next backup becomes the latest.',
    hint: 'if the hosts have lost their data, restore the use before you apply the site',
  },
  identity_not_backed_up: {
    meaning:
      'The controller could not save a file that identifies a member, so it cannot restore that file or notice its loss.',
    hint: 'fix the cause and apply again',
  },
  interrupts_cluster: {
    meaning:
      'A change can stop members of a cluster in a way that Rolecall cannot pace, so the cluster may become unavailable.',
    hint: 'change one host at a time with --limit',
  },
  job_may_repeat: {
    meaning: 'A job is due although it may have run with this key already.',
    hint: 'if it must not run twice, add a `done` query',
  },
  job_of_other_version: {
    meaning:
      'The data has been through a job, such as a migration, from another version of the site. Rolecall does not undo jobs.',
    hint: 'check that this version works with its effects',
  },
  job_skipped: {
    meaning: 'A job runs on a host that `--limit` excludes, so the other hosts get their change without it.',
    hint: 'include that host if the change depends on the job',
  },
  job_will_fail: {
    meaning: 'A job is due, but will be refused when its turn comes, unless it turns out to be done by then.',
    hint: 'fix the cause before you apply',
  },
  jobs_newer_than_backup: {
    meaning:
      'A restore undoes the work of the jobs that ran after the backup, but their records keep them from running again.',
    hint: 'after the restore, repeat the jobs whose changes are missing',
  },
  members_down: {
    meaning:
      'The plan would stop a member of a cluster while others are down. The apply checks again before every stop, and refuses if that is still so.',
    hint: 'bring the other members back first',
  },
  misleading_time_zone: {
    meaning: 'A maintenance window or a freeze has a time zone whose name suggests another offset than it has.',
    hint: 'use a name such as Europe/London or UTC',
  },
  no_series: {
    meaning:
      "A rollout's Prometheus query names a series that does not exist, so it may have passed only because of a typo. An error counter often has no series until the first error.",
    hint: 'check its name and labels',
  },
  not_validated: {
    meaning:
      "`validate` could not evaluate some of a site's resources, for example because their hosts are not enrolled.",
    hint: 'enroll the hosts, or plan the site',
  },
  option_not_read: {
    meaning:
      'A recipe did not read one of the options on the command line. Its role declares no `recipeOptions`, so Rolecall cannot tell whether the option exists.',
    hint: "ask the role's author which options it takes",
  },
  other_repository: {
    meaning:
      "The site was last applied from another git repository. Two projects with the same site name would remove each other's roles.",
    hint: "if these are different projects, rename this site (for a playbook, its project's directory)",
  },
  package_lists_stale: {
    meaning: 'A host could not fetch its package lists, so a patch may miss updates there.',
    hint: "check the host's package sources and its connection to them",
  },
  parameters_omitted: {
    meaning:
      "The site's current version was applied with parameters that this plan does not set, so they return to their defaults.",
    hint: 'pass them again with --set',
  },
  partial_rollback: {
    meaning: 'Some instances keep a version that this rollback undoes elsewhere, because the run did not change them.',
    hint: 'roll back the whole site to an earlier version',
  },
  prepared_not_applied: {
    meaning: "Packages were installed ahead of a role's turn, but the run ended before the role was set up.",
    hint: 'apply again, or roll back. Until then, the services of packages with `start: false` cannot start, and the others may be running',
  },
  restarts_everywhere: {
    meaning: 'A role that is not a cluster and has no batches stops a service on all of its hosts at the same time.',
    hint: 'to change one host first, use --canary 1 or set `rollout` in the site',
  },
  restore_unfinished: {
    meaning: 'A restore stopped half way. The apply is allowed, because it may fix what stopped the restore.',
    hint: 'to finish the restore, run its command again',
  },
  retention_lowered: {
    meaning: 'The site keeps fewer backups than before, so the next backup deletes the older ones.',
    hint: 'copy any that you still need, or raise `keep` again',
  },
  password_revoked: {
    meaning:
      'A server drops a secret, or gets another value for it. Clients that log in with the old value are locked out.',
    hint: 'if clients log in with it, switch them first, or use: controller secrets rotate',
  },
  rollback_skips_restart: {
    meaning:
      'A rollback restarts only what its run restarted. A service that was restarted later keeps running with the configuration that was undone.',
    hint: 'if it has been restarted since, restart it again to load the restored configuration',
  },
  service_missing: {
    meaning:
      'A `service` has no unit on the host, and no earlier resource could install one, so the apply will probably fail.',
    hint: 'check its name, or declare its pkg() or unit() first',
  },
  state_mismatch: {
    meaning:
      "The agent's record of what it wrote is out of date, as after a host is restored from a snapshot. Removals and rollbacks rely on that record.",
    hint: 'check the host, and apply the site to it again',
  },
  unannounced_stop: {
    meaning: 'A service or a port stopped during a change, although the plan did not say that it would.',
    hint: 'start it again, or list it in `rollout.mayStop` if the change is meant to stop it',
  },
  unhealthy_after_change: {
    meaning:
      "A role's health check failed right after a change that restarted nothing. The service may have been unhealthy before.",
    hint: 'check the service on that host',
  },
  unproven_change: {
    meaning: 'A host has a change from a run that failed there, or that ended before the host was found healthy.',
    hint: 'check that host, or roll that run back first',
  },
  update_held: {
    meaning: 'A role holds some packages back from `controller patch`, because upgrading them needs its own procedure.',
    hint: "upgrade them as the role's documentation describes",
  },
  waits_for_window: {
    meaning:
      'A maintenance window is closed or a freeze is in effect, so the apply waits before it changes these hosts.',
    hint: 'to apply anyway, use --override-window with a reason',
  },
} as const satisfies CodeTable;
