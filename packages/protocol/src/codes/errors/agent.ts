import type { CodeTable } from '../entry.ts';

/** Errors of the agent itself, and of the commands that it runs. */
export const AGENT_ERRORS = {
  'agent-build': {
    meaning: "The agent's program or package could not be built.",
    hint: 'fix the cause, or install Rolecall again',
  },
  agent_died: {
    meaning: 'The agent crashed repeatedly while applying one resource.',
    hint: "check the agent's log: journalctl -u rolecall-agent",
  },
  agent_exited: {
    meaning: 'The agent exited unexpectedly during a run without a controller.',
    hint: "check the host's free memory and disk space, and try again",
  },
  already_running: {
    meaning: 'Another agent is already running on the host.',
    hint: 'stop the other agent first',
  },
  answer_too_long: {
    meaning: 'A query printed more output than Rolecall accepts.',
    hint: 'make the query print less',
  },
  bad_bind: {
    meaning: 'A path could not be mounted over another for a command.',
    hint: 'check that both paths exist on the host',
  },
  bad_command: {
    meaning: 'A command or a query has no program name.',
    hint: 'give the program as the first argument',
  },
  catalog_lost: {
    meaning: 'The agent cannot read its record of the applied resources.',
    hint: 'restore /var/lib/rolecall from a backup of the host, or enroll the host again',
  },
  catalog_refused: {
    meaning: 'The agent rejected the list of resources that it was sent.',
    hint: "check the agent's log, and that its release matches the controller's",
  },
  command_exists: {
    meaning: 'The agent received a second request to start the same command.',
    hint: 'check what the command did, and try again',
  },
  command_failed: {
    meaning: 'A command, a package script, a container or an Ansible module failed on the host.',
    hint: 'fix the cause that its output shows, and try again',
    manual: 'how-to/apply/when-something-fails',
  },
  command_lost: {
    meaning: 'A command ended without reporting a result, so its outcome is unknown.',
    hint: 'check what the command did, then apply again',
  },
  command_not_started: {
    meaning: 'A program could not be started on the host.',
    hint: 'check that it is installed and executable, and that its user and directory exist',
  },
  command_running: {
    meaning: 'The agent received a request to discard the output of a command that is still running.',
    hint: 'wait for the command to finish',
  },
  command_timeout: {
    meaning: 'A command ran for longer than its time limit, and was stopped.',
    hint: 'find out why it is slow, or allow it more time',
  },
  guard_read_only: {
    meaning: 'A guard tried to write, but guards run on a read-only file system.',
    hint: 'keep guards free of side effects',
    manual: 'how-to/roles/guards#when-a-guard-tries-to-write',
  },
  interrupted: {
    meaning: 'A command was interrupted, so its outcome is unknown.',
    hint: 'check its effect on the host before you run it again',
    manual: 'how-to/apply/when-something-fails#failed-interrupted-outcome-unknown',
  },
  journal_damaged: {
    meaning: "The agent's journal of reports is corrupt.",
    hint: "check the disk, then move the journal's directory aside; reports that were not delivered are lost",
  },
  journal_failed: {
    meaning: 'The agent cannot write its journal of reports.',
    hint: "check the host's disk",
  },
  names_unavailable: {
    meaning: 'The host could not look up a user or group.',
    hint: "check the host's name services, such as LDAP or SSSD",
  },
  no_prior: {
    meaning: 'The earlier state that a rollback needs is no longer available.',
    hint: 'declare the state that you want and apply it; deleted data needs a backup',
  },
  no_simulation: {
    meaning: 'The plan could not be simulated on a copy of the host.',
    hint: 'plan without --simulate',
  },
  not_certified: {
    meaning: 'The controller did not issue a certificate that the host requested.',
    hint: "check the controller's log, and the CA with: controller authority",
  },
  not_on_a_copy: {
    meaning: 'This step cannot run in a simulation.',
    hint: 'plan without --simulate',
  },
  owed_unreadable: {
    meaning: 'The agent cannot read its list of pending service restarts.',
    hint: 'restart the services that Rolecall manages on the host, then remove the file',
  },
  pack_lost: {
    meaning: 'The code of a custom kind is neither on the host nor on the controller.',
    hint: 'apply the site that provides it again',
  },
  pack_refused: {
    meaning: 'The agent rejected the code of a custom kind.',
    hint: 'check that the pack is trusted and the agent is up to date, and apply again',
  },
  packs_refused: {
    meaning: 'The agent rejected the list of trusted packs.',
    hint: "check the agent's log, and that its release matches the controller's",
  },
  prior_failed: {
    meaning: "The agent could not save a resource's current state for rollback, so it did not change it.",
    hint: 'fix the cause on the host, and apply again',
  },
  refused: {
    meaning: "The controller refused an agent's request, or a sign-in was refused.",
    hint: "check the controller's log for the reason",
  },
  secret_unreadable: {
    meaning: 'The host cannot decrypt a secret, usually because it was enrolled again.',
    hint: 'apply again',
  },
  stale_term: {
    meaning: 'The work came from a controller that is no longer the leader.',
    hint: 'try again with the current leader',
  },
  too_late: {
    meaning: 'The work reached the host after its deadline, and was not started.',
    hint: "check the host's clock and connection, and try again",
  },
  unknown_command: {
    meaning: 'The agent has no record of the command.',
    hint: 'run the command again',
  },
} as const satisfies CodeTable;
