import type { CodeTable } from '../entry.ts';

/** Errors of the other kinds. */
export const RESOURCE_ERRORS = {
  alias: {
    meaning: 'The DNS name has a CNAME record, so it cannot have other records.',
    hint: 'remove the CNAME first, or declare the record for its target',
  },
  ambiguous_ref: {
    meaning: 'The git ref is both a branch and a tag.',
    hint: 'write the ref in full',
  },
  assertion_failed: {
    meaning: 'A requirement that the site asserts does not hold on the host.',
    hint: 'make the host meet the requirement, and apply again',
  },
  bad_authority: {
    meaning: 'The CA certificate cannot be parsed.',
    hint: 'provide it in PEM format',
  },
  bad_calendar: {
    meaning: 'A timer has an invalid calendar expression.',
    hint: 'write it as in systemd.time(7), such as "daily"',
  },
  bad_certificate: {
    meaning: 'A certificate is unreadable or invalid, or does not match its key.',
    hint: 'provide a valid certificate and its key in PEM format',
  },
  bad_pair: {
    meaning: 'The given certificate and key are not a usable pair.',
    hint: 'provide a valid certificate and its key',
  },
  built_in: {
    meaning: 'The module is built into the running kernel, so it cannot be blacklisted.',
    hint: 'remove the declaration for this host, or boot a kernel that has it as a module',
  },
  duplicate_log: {
    meaning: 'Two logrotate files name the same log, which makes logrotate fail.',
    hint: 'remove the log from one of them',
  },
  helm_failed: {
    meaning: 'A Helm command failed.',
    hint: 'fix the cause that its output shows, and apply again',
  },
  helm_missing: {
    meaning: 'Helm is not installed on the host.',
    hint: 'declare Helm before its releases, and keep it until they are removed',
  },
  helm_unsupported: {
    meaning: "The host's version of Helm is not supported.",
    hint: 'declare a supported version before the releases',
  },
  holds_data: {
    meaning: 'The file system may hold data, so Rolecall does not remove it.',
    hint: 'if you do not need its contents, clear it yourself with wipefs',
  },
  immutable: {
    meaning: 'The site changes a property that cannot be changed on an existing object.',
    hint: 'change the site to match, or move the data into a new object',
  },
  kubectl_missing: {
    meaning: 'kubectl is not installed on the host that manages the Kubernetes objects.',
    hint: 'declare kubectl before the objects, and keep it until they are removed',
  },
  kubernetes_not_ready: {
    meaning: 'A Kubernetes object did not become ready.',
    hint: 'check its events and the logs of its pods',
  },
  kubernetes_refused: {
    meaning: 'The Kubernetes API refused a request.',
    hint: 'fix the cause that its answer shows, and apply again',
  },
  kubernetes_unanswered: {
    meaning: 'The Kubernetes cluster did not respond.',
    hint: 'check that its API server is running and reachable from the host',
  },
  last_ns: {
    meaning: 'The change would remove the last NS records of a zone.',
    hint: "to stop managing them, apply them once with `remove: 'keep'`",
  },
  line_too_long: {
    meaning: 'A line is longer than the program that reads it accepts.',
    hint: 'shorten it, or move its content into a file',
  },
  local_changes: {
    meaning: 'The git checkout has edits or commits that the change would lose.',
    hint: 'push them, or set them aside on the host',
  },
  needs_start: {
    meaning: 'The kernel has locked the setting until the next boot. The new value is saved.',
    hint: 'reboot the host',
  },
  no_alternatives: {
    meaning: 'The host has no alternatives with that name.',
    hint: 'declare the package that provides them first',
  },
  no_device: {
    meaning: 'The swap device or file does not exist.',
    hint: 'correct the path, or set `sizeMiB` to create a file',
  },
  no_hash: {
    meaning: "A user's password is not a hash.",
    hint: 'generate a hash with "openssl passwd -6"',
  },
  no_locales: {
    meaning: 'The host lacks the files for the locale, or its locales could not be listed.',
    hint: "declare the system's locale package first",
  },
  no_memory: {
    meaning: 'The swap holds more than would fit elsewhere, so it cannot be turned off.',
    hint: 'free some memory or add another swap, then apply again',
  },
  no_program: {
    meaning: 'A program or plugin that the resource needs is not installed.',
    hint: 'declare its package before this resource',
  },
  no_reboot: {
    meaning: 'A reboot was requested, but the host did not go down.',
    hint: 'run "systemctl list-jobs" on the host to see what blocks it',
  },
  no_ref: {
    meaning: 'The git repository has no such branch or tag.',
    hint: 'correct the ref',
  },
  no_unit: {
    meaning: 'The systemd unit does not exist on the host.',
    hint: 'declare its package or its unit before the service',
  },
  no_user: {
    meaning: 'The user that the resource is for does not exist.',
    hint: 'declare the user before this resource',
  },
  no_zone: {
    meaning: 'The host has no time zone with that name.',
    hint: 'check the name, and that tzdata is installed',
  },
  not_as_wanted: {
    meaning: 'After the change, the resource still differs from its declaration.',
    hint: 'check whether something else on the host reverts or overrides it',
  },
  not_blank: {
    meaning: 'The device or file already holds something, so Rolecall does not format it.',
    hint: 'check the path; if you do not need the contents, clear them yourself',
  },
  not_undone: {
    meaning: 'A change cut the agent off from the controller, and could not be undone.',
    hint: "restore the host's network access from its console",
  },
  occluded: {
    meaning: 'The DNS record would never be served, because the name is delegated or redirected.',
    hint: 'declare it in the zone that serves this name',
  },
  other_family: {
    meaning: 'The kind does not work on this family of operating systems.',
    hint: 'declare it only for hosts of the family that the message names',
  },
  selinux_lockout: {
    meaning: 'The SELinux label would cover system files, and could make the host unusable.',
    hint: 'name only the directories that the service needs',
  },
  service_failed: {
    meaning: 'A service failed to start, stay up or reload.',
    hint: "see the service's log on the host with journalctl",
    manual: 'how-to/apply/when-something-fails',
  },
  still_busy: {
    meaning: 'A reboot timed out waiting for a unit to finish.',
    hint: 'wait for the unit or stop it, then apply again',
  },
  systemd_failed: {
    meaning: 'systemd failed a request, or did not respond.',
    hint: 'check "systemctl status" on the host, and try again',
  },
  systemd_silent: {
    meaning: 'systemd could not be queried.',
    hint: 'check that the host was booted with systemd',
  },
  too_many_rules: {
    meaning: 'The firewall needs more rules than Rolecall puts into firewalld.',
    hint: 'use networks and port ranges, or disable firewalld',
  },
  undone: {
    meaning: 'A change cut the agent off from the controller, so the host undid it.',
    hint: 'allow the agent to reach its controller and its name server, then apply again',
    manual: 'how-to/apply/when-something-fails#a-change-cuts-the-agent-off',
  },
  unit_refused: {
    meaning: 'systemd rejected a unit file, so the previous one was restored.',
    hint: 'correct the unit in the site',
  },
  unknown_controller: {
    meaning: "The host could not resolve the controller's name, which its firewall must allow.",
    hint: 'check that the host can reach its name server',
  },
  unknown_device: {
    meaning: 'Rolecall could not find out what the device holds, so it did not change it.',
    hint: 'inspect the device on the host',
  },
  unknown_group: {
    meaning: 'The group does not exist on the host.',
    hint: 'check the name, or declare the group first',
  },
  unknown_state: {
    meaning: 'Rolecall could not read the current state of a resource.',
    hint: 'fix the cause on the host, and try again',
  },
  unknown_user: {
    meaning: 'The user does not exist on the host.',
    hint: 'check the name, or declare the user first',
  },
} as const satisfies CodeTable;
