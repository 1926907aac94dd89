import type { CodeTable } from '../entry.ts';

/** Warnings from the agent that any kind can cause, and those about commands. */
export const AGENT_WARNINGS = {
  apply_would_fail: {
    meaning:
      'The plan predicts that writing this resource fails. It is not refused, because an earlier change may remove the cause.',
    hint: 'fix the cause before you apply',
  },
  background_programs_stopped: {
    meaning:
      'A command left programs running in the background. Rolecall stops them when the command exits, even with `nohup` or `setsid`.',
    hint: 'to keep a program running, declare it with `unit` and `service`',
  },
  directory_may_stay: {
    meaning:
      'A rollback removes a directory that the run created only if it is empty by then, because it may hold data.',
    hint: 'delete the directory yourself if you do not need its contents',
    isNote: true,
  },
  guard_may_write: {
    meaning: 'The site sets `guardWrites`, so this guard can change the host even during a plan.',
    hint: 'remove `guardWrites` once the guard only reads',
    isNote: true,
  },
  guard_not_isolated: {
    meaning:
      "Guards normally see a read-only file system. This host's kernel is too old for that, so a plan may have changed the host.",
    hint: 'upgrade the kernel, or make sure that the guard only reads',
  },
  guard_tried_to_write: {
    meaning:
      'Guards see a read-only file system, so that a plan changes nothing. This guard tried to write, so its result may be wrong.',
    hint: 'make it write only to /tmp, or set `guardWrites: true`',
  },
  may_stop_services: {
    meaning: 'A command or task stops the named units or containers, or declares with `mayStop` that it might.',
    hint: 'apply when they can be down',
  },
  missing_prerequisite: {
    meaning:
      'A package or directory that the resource needs is missing, and its role does not declare it. The apply fails unless an earlier role provides it.',
    hint: 'declare the package or directory before the resource',
  },
  removal_skipped: {
    meaning:
      'Rolecall cannot reach whatever holds this resource, so it stops managing the resource without deleting it.',
    hint: 'if it still exists, delete it yourself',
  },
  rollback_incomplete: {
    meaning:
      'A rollback cannot restore part of the previous state, because it was not saved or is no longer available.',
    hint: 'restore that part yourself if you need it',
  },
  pending_trigger: {
    meaning:
      "A change triggers another role's service or command, which has secrets, `onlyIf` or `guardWrites`. It stays pending until that role is next applied.",
    hint: 'apply that role afterwards',
  },
  runs_on_every_apply: {
    meaning: 'A command with `changesNothing` runs on every apply, and is not listed as a change.',
    hint: 'add `unless` or `creates` if it need not always run',
    isNote: true,
  },
  setting_not_reset: {
    meaning: 'The site no longer declares a parameter, but the host keeps its last value.',
    hint: 'to reset it, declare its default value',
  },
  unknown_until_approval: {
    meaning:
      'A plan that needs approval runs no guard or pack that is new to the host. The apply runs it, and may then change this resource.',
    hint: 'review the guard or pack before you approve the plan',
  },
  updates_not_previewed: {
    meaning:
      'An earlier change may alter the package sources, so the apply can install updates that the plan does not list.',
    hint: 'to preview the updates, apply the change to the sources first',
  },
} as const satisfies CodeTable;
