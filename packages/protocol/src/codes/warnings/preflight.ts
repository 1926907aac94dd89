import type { CodeTable } from '../entry.ts';

/** Findings that stop a run, but are warnings under `--skip-preflight`. A few are warnings in other cases too. */
export const PREFLIGHT_WARNINGS_OR_ERRORS = {
  address_changed: {
    meaning: "A host's address has changed since its roles were set up.",
    hint: 'restore the address, or set the new one in the site',
  },
  address_not_free: {
    meaning: 'An address that the site reserves is assigned to a host.',
    hint: "remove the address from the host's interface",
  },
  address_twice: {
    meaning: 'Two hosts have the same address.',
    hint: 'change the address of one of them',
  },
  away: {
    meaning: 'A host is enrolled, but not connected.',
    hint: "check the agent's log: journalctl -u rolecall-agent",
  },
  certificate_chain: {
    meaning: "A supplied certificate's chain is incomplete or in the wrong order.",
    hint: 'store the certificate followed by its issuers',
  },
  certificate_ends: {
    meaning: 'A supplied certificate has expired, or expires too soon.',
    hint: 'renew it, and update its secrets',
  },
  certificate_key: {
    meaning: 'A supplied private key does not match its certificate.',
    hint: 'store the key that belongs to the certificate',
  },
  certificate_name: {
    meaning: 'A supplied certificate does not cover a required name.',
    hint: 'request a certificate that includes the name',
  },
  certificate_unreadable: {
    meaning: 'The secret of a supplied certificate holds no readable certificate.',
    hint: 'set the secret again, in PEM format',
  },
  clock_not_kept: {
    meaning: "No time service synchronises the host's clock.",
    hint: 'enable time synchronisation on the host',
  },
  clock_off: {
    meaning: "The host's clock differs too much from the other hosts' clocks.",
    hint: 'correct the clock, and check its time service',
  },
  cluster_size: {
    meaning: 'The role does not support this number of hosts.',
    hint: 'assign the use to a supported number of hosts',
  },
  cpus_short: {
    meaning: 'The host has fewer processors than a role needs.',
    hint: 'give the host more processors',
  },
  disk_rotates: {
    meaning:
      'A role needs an SSD, but the disk is reported as rotational. Virtual disks report this regardless of the hardware.',
    hint: 'check that the data is on an SSD',
  },
  disk_shared: {
    meaning: 'A role needs a dedicated file system, but its data would be on the root file system.',
    hint: 'mount a disk at that path',
  },
  disk_short: {
    meaning: 'The disk is smaller than the roles on the host need together.',
    hint: 'give the host a larger disk',
  },
  filesystem_other: {
    meaning: 'The file system is not of a type that the role supports.',
    hint: 'move the data away, and recreate the file system with a supported type',
  },
  in_reserved_range: {
    meaning: "The host's address is in a range that the site reserves.",
    hint: 'give the host an address in another network',
  },
  link_in_reserved_range: {
    meaning: "The network of one of the host's interfaces overlaps a reserved range.",
    hint: "change the interface's range, or remove the interface",
  },
  machine_twice: {
    meaning: 'Two hosts have the same machine ID, as when one was cloned from the other.',
    hint: 'give one of them a new machine ID',
  },
  memory_short: {
    meaning: 'The host has less memory than its roles need together.',
    hint: 'give the host more memory, or assign fewer roles to it',
  },
  name_elsewhere: {
    meaning: 'A DNS name resolves to another address than the site requires.',
    hint: 'correct the DNS record',
  },
  name_not_found: {
    meaning: 'A DNS name that the site requires cannot be resolved.',
    hint: "create the record, or check the hosts' name servers",
  },
  name_twice: {
    meaning: 'Two machines have the same host name.',
    hint: 'rename one of them',
  },
  name_unusable: {
    meaning: "The machine's host name has characters that roles cannot use.",
    hint: 'rename it with lowercase letters, digits and "-"',
  },
  no_server: {
    meaning: 'A host lacks the label for its server or zone, or the label has an unknown value.',
    hint: 'set the label in the site',
  },
  not_apart: {
    meaning: 'Two members of a cluster share a server or zone, so one failure would stop both.',
    hint: 'move one of them',
  },
  not_enrolled: {
    meaning: 'A host is not enrolled, or this command did not connect to it.',
    hint: 'enroll the host, or leave it out',
  },
  not_reached: {
    meaning: 'A host cannot reach a port that it needs on another host.',
    hint: 'allow that port in the firewalls between them',
  },
  os_differs: {
    meaning: 'The host runs another operating system than the others, and the site requires the same one.',
    hint: 'reinstall the host with the same system',
  },
  os_not_listed: {
    meaning: "The site or a role does not support the host's operating system.",
    hint: 'use a host with a supported system',
  },
  package_old: {
    meaning: "The host's repositories only have a version of the package that is too old.",
    hint: 'add a repository with a later version, or use a newer release of the system',
  },
  parameter_too_large: {
    meaning: "A role's parameter asks for too much of the host's memory.",
    hint: 'reduce the parameter, or give the host more memory',
  },
  port_taken: {
    meaning: 'A port that a role needs is used by another program or role.',
    hint: 'stop the other program, or use another port or host',
  },
  ranges_overlap: {
    meaning: 'Two address ranges of the site overlap.',
    hint: 'choose a different range for one of them',
  },
  secret_in_clear: {
    meaning: 'A secret has the same value as something that is not secret.',
    hint: 'set the secret to a value of its own',
  },
  secret_missing: {
    meaning: 'A required secret is not set, or did not reach the host.',
    hint: 'set the secret, and apply again',
  },
  secret_sample: {
    meaning: 'A secret has a publicly known example value.',
    hint: 'set the secret to a value of your own',
  },
  secret_short: {
    meaning: 'A secret is shorter than the site requires.',
    hint: 'set a longer value',
  },
  server_full: {
    meaning: 'The hosts on one physical server need more than it has.',
    hint: 'shrink or move one of the hosts',
  },
  swap_on: {
    meaning: 'The host has swap, which a role does not allow.',
    hint: 'turn swap off, and remove it from /etc/fstab',
  },
  too_few: {
    meaning: 'The use has fewer hosts than it needs.',
    hint: 'add hosts to the use',
  },
} as const satisfies CodeTable;

/** Warnings from preflight checks. */
export const PREFLIGHT_WARNINGS = {
  ...PREFLIGHT_WARNINGS_OR_ERRORS,
  address_not_on_host: {
    meaning: 'The address that the site gives for a host is on none of its interfaces. That is expected behind NAT.',
    hint: 'correct the address, or accept this warning if you use NAT',
  },
  not_measured: {
    meaning: 'A preflight check could not measure something, so Rolecall does not know whether the requirement is met.',
    hint: 'fix the cause and run preflight again, or check it yourself',
  },
  os_untested: {
    meaning: "The role has not been tested on the host's operating system.",
    hint: 'try it on a spare host first, or use a tested system',
  },
} as const satisfies CodeTable;
