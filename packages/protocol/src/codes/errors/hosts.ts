import type { CodeTable } from '../entry.ts';

/** Errors in enrolling, selecting and reaching hosts. */
export const HOST_ERRORS = {
  agent_too_old: {
    meaning: "The host's agent is from an earlier release that cannot do this.",
    hint: 'run: controller hosts upgrade',
    manual: 'how-to/controller/upgrade-rolecall',
  },
  bad_enrolment: {
    meaning: "The host's enrollment request is invalid, or does not fit its token.",
    hint: 'get a new command for the host with: controller enroll',
  },
  bad_host_name: {
    meaning: 'The host reported a name that Rolecall cannot use.',
    hint: 'choose a name with --host when you enroll it',
  },
  bad_proxy: {
    meaning: "The agent's proxy settings are invalid.",
    hint: 'correct the proxy settings on the host',
  },
  bad_query: {
    meaning: 'An expression that selects hosts is invalid.',
    hint: 'correct the expression',
    manual: 'how-to/fleet/expressions',
  },
  bad_renewal: {
    meaning: "The controller refused to renew a host's certificate.",
    hint: "check the agent's log, and enroll the host again if it keeps failing",
  },
  enrolment_refused: {
    meaning: 'The controller refused to enroll the host, or sent an unusable certificate.',
    hint: 'get a new command for the host with: controller enroll',
  },
  never_heard: {
    meaning: 'The host never reported how a shell ended.',
    hint: 'check on the host whether its commands finished',
  },
  never_seen: {
    meaning: 'The host is enrolled, but has not reported any facts.',
    hint: "check the agent's log: journalctl -u rolecall-agent",
  },
  no_answer: {
    meaning: 'A host, or a service on it, did not give a usable answer in time.',
    hint: 'check that it is running and not overloaded, and try again',
  },
  no_fact: {
    meaning: 'The host has no fact with that path.',
    hint: "list the host's facts to find the path",
  },
  no_facts: {
    meaning: 'The host has not reported these facts.',
    hint: 'check the host with: controller hosts',
  },
  no_host: {
    meaning: 'No host matches, or the command needs a host and got none.',
    hint: 'list hosts with: controller hosts',
  },
  not_live: {
    meaning: 'This query cannot be run as a live query.',
    hint: 'see the available queries with: controller query --help',
  },
  not_removed: {
    meaning: 'The agent could not be removed from the host.',
    hint: 'try again when the host is connected, or revoke it if it no longer exists',
  },
  not_renewed: {
    meaning: 'The agent could not renew its certificate.',
    hint: "check the controller's log for the reason",
  },
  offline: {
    meaning: 'The host is not connected, or its worker for Ansible did not start. The request was not sent.',
    hint: 'check the host with: controller hosts',
  },
  older_agent: {
    meaning: "The host's agent is from an earlier release that lacks a feature that this plan needs.",
    hint: 'run: controller hosts upgrade',
    manual: 'how-to/controller/upgrade-rolecall',
  },
  output_incomplete: {
    meaning: "Part of a command's output was lost.",
    hint: 'write the output to a file on the host, and copy that file',
  },
  revoked: {
    meaning: 'The host was revoked or removed.',
    hint: 'enroll it again, or remove it from the site',
  },
  shell_ended: {
    meaning: 'The shell is no longer running.',
    hint: 'list shells with: controller shell --list',
  },
  typing_lost: {
    meaning: 'The controller restarted, so recent input to a shell may be lost.',
    hint: 'check the screen and retype anything that is missing',
  },
  unreachable: {
    meaning: 'A host, the controller or a database server could not be reached, or the connection was lost.',
    hint: 'check that it is running, reachable and within your access, and try again',
  },
  wrong_host: {
    meaning: 'A host sent a report about an instance of another host.',
    hint: 'check whether the host was cloned from another, and enroll it again if so',
  },
} as const satisfies CodeTable;
