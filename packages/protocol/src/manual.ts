/**
 * The error codes that each section of the manual explains. Codes with many unrelated causes, such as `not_found`, have
 * no entry. This module has no imports, so that the web console can use it.
 */
export const EXPLAINED_CODES: Readonly<Record<string, readonly string[]>> = {
  'how-to/automate/approvals': ['needs_approval', 'own_plan'],
  'how-to/apply/apply-a-part': ['unknown_tag'],
  'how-to/sites/artifacts#troubleshooting': ['archive_refused', 'no_artifact', 'not_fetched'],
  'how-to/sites/artifacts#manage-stored-artifacts': ['over_quota'],
  'how-to/backups/back-up-the-controller#when-the-store-is-damaged': ['damaged_store'],
  'how-to/roles/custom-kinds#trust-it': ['pack_not_admitted'],
  'how-to/fleet/expressions': ['bad_query'],
  'how-to/fleet/expressions#hosts-with-unknown-facts': ['undecided_hosts'],
  'how-to/sites/files-variables-loops#what-a-site-cannot-do': ['two_results'],
  'how-to/automate/git': ['not_reviewed', 'unsigned_commit'],
  'how-to/roles/guards#when-a-guard-tries-to-write': ['guard_read_only'],
  'how-to/controller/high-availability': ['bad_database_url', 'no_standby', 'unsuitable_database', 'wrong_database'],
  'how-to/roles/jobs-and-locks#locks': ['lock_held'],
  'how-to/roles/jobs-and-locks#jobs-with-an-unknown-outcome': ['job_unknown'],
  'how-to/clusters/move-and-replace#when-a-step-fails': ['recipe_unfinished'],
  'how-to/controller/operators#limit-access': ['not_allowed', 'out_of_scope'],
  'how-to/controller/operators#sign-in-through-openid': ['bad_groups', 'no_group', 'sign_in_failed'],
  'how-to/controller/operators#use-the-controller-from-another-machine': ['no_token', 'untrusted'],
  'how-to/sites/packages': ['package_unplanned', 'package_unfinished'],
  'how-to/sites/packages#replace-a-conflicting-package': ['package_needed'],
  'how-to/apply/preflight': ['preflight'],
  'how-to/apply/remove-and-roll-back#a-host-was-restored-from-a-snapshot': ['state_mismatch'],
  'how-to/apply/remove-and-roll-back#plan-now-apply-later': ['moved', 'saved_plan'],
  'how-to/apply/remove-and-roll-back#undo-a-run': ['changed_later', 'not_undoable'],
  'how-to/apply/rollouts#maintenance-windows-and-freezes': ['window_closed'],
  'how-to/apply/rollouts#when-a-rollout-fails': ['health_unknown', 'rollout_stopped', 'unhealthy'],
  'how-to/automate/schedules': ['bad_schedule'],
  'how-to/sites/secret-stores': ['secret_store'],
  'how-to/sites/secrets': ['unknown_secret', 'write_only'],
  'how-to/controller/upgrade-rolecall': ['agent_too_old', 'older_agent'],
  'how-to/apply/when-something-fails#a-disk-is-full': ['disk_full'],
  'how-to/apply/when-something-fails#a-member-of-a-cluster-is-down': ['not_together', 'too_many_down'],
  'how-to/apply/when-something-fails#cluster-health-check-failed': ['cluster_unhealthy'],
  'how-to/apply/when-something-fails#deadlock--waits-for-': ['deadlock'],
  'how-to/apply/when-something-fails#failed-interrupted-outcome-unknown': ['interrupted'],
  'how-to/apply/when-something-fails#firewall-undone-the-agent-could-not-reach-the-controller': ['undone'],
  'how-to/apply/check-a-change#side-effects': ['side_effect'],
  'how-to/apply/when-something-fails': ['command_failed', 'not_its_own', 'not_up', 'service_failed', 'unsafe_folder'],
};

/**
 * Returns the path on the controller of the page that explains an error code, if there is one.
 * @example manualPathFor('lock_held') // '/manual/how-to/roles/jobs-and-locks#locks'
 */
export function manualPathFor(code: string): string | undefined {
  const entry = Object.entries(EXPLAINED_CODES).find(([, codes]) => codes.includes(code));
  return entry && `/manual/${entry[0]}`;
}
