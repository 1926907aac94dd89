import type { CodeTable } from '../entry.ts';

/** Refusals and errors of recipes, which move, replace, back up and restore cluster members. */
export const CLUSTER_ERRORS = {
  bad_size: {
    meaning: 'A drill was given the wrong number of hosts.',
    hint: 'pass as many hosts to --on as the message asks for',
  },
  carries_it: {
    meaning: 'A host that was chosen for a drill already runs the role.',
    hint: 'choose a spare host',
  },
  identity_changed: {
    meaning: 'A file that identifies a cluster member differs from the recorded one, so nothing was changed.',
    hint: 'restore the file, or accept the new identity; see: controller identity --help',
  },
  identity_copied: {
    meaning: 'A host has the identity file of another cluster member, as when it was created from an image.',
    hint: 'delete the copied file, or forget the identity of the member that this host replaces',
  },
  identity_lost: {
    meaning: 'A file that identifies a cluster member is missing from its host, so nothing was changed.',
    hint: 'restore the file, or accept a new identity; see: controller identity --help',
  },
  left_before: {
    meaning: 'The host has already left the cluster.',
    hint: 'remove the host from the use in the site',
  },
  member_already: {
    meaning: 'The destination host is already a member of the cluster.',
    hint: 'choose a host that is not a member',
  },
  no_backup: {
    meaning: 'The backup does not exist, is incomplete, or cannot be found with these settings.',
    hint: "check the backup's name and location",
  },
  no_drill: {
    meaning: 'Only a drill can run on separate hosts.',
    hint: 'omit the separate hosts',
  },
  no_identity: {
    meaning: 'The controller has no stored identity for this instance.',
    hint: 'list stored identities with: controller identity',
  },
  no_instance: {
    meaning: 'The instance is not part of the run or the cluster, or the command needs one and got none.',
    hint: 'name an existing instance as USE@HOST',
  },
  no_majority: {
    meaning: 'Too few members of a cluster are running or still have their data, so continuing could lose data.',
    hint: "bring back the missing members or their disks; the role's README describes recovery",
  },
  no_recipe: {
    meaning: 'The role does not support this operation for this use.',
    hint: "see the role's README for its supported operations",
  },
  no_successor: {
    meaning: 'The recipe takes no destination host.',
    hint: 'omit the destination host',
  },
  not_met: {
    meaning: 'A condition that the recipe requires does not hold.',
    hint: 'fix the cause, then run the same command again',
  },
  not_observed: {
    meaning: 'A host could not be queried, and the role cannot decide safely without the answer.',
    hint: 'reconnect the host or fix the failed query, and try again',
  },
  one_at_a_time: {
    meaning: 'The recipe changes one member at a time, because the cluster could otherwise lose quorum.',
    hint: 'run it for one member, and wait for it to finish before the next',
  },
  one_member: {
    meaning: 'The recipe applies to the whole cluster, but one member was named.',
    hint: 'name the use without a host',
  },
  recipe_unfinished: {
    meaning: 'An earlier recipe on this cluster has not finished.',
    hint: 'rerun its command to resume it, or release its lock to abandon it',
    manual: 'how-to/clusters/move-and-replace#when-a-step-fails',
  },
  same_host: {
    meaning: 'The member is already on the destination host.',
    hint: 'choose another destination',
  },
  site_behind: {
    meaning: 'The site still assigns the use to a host that a recipe has moved, replaced or removed.',
    hint: "update the use's hosts in the site",
  },
} as const satisfies CodeTable;
