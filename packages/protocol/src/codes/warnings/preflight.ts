import type { CodeTable } from '../entry.ts';

/** Findings that are warnings in some cases, and stop the run in others. */
export const PREFLIGHT_WARNINGS_OR_ERRORS = {
  away: {
    meaning: 'A host is enrolled, but not connected.',
    hint: "check the agent's log: journalctl -u rolecall-agent",
  },
  disk_rotates: {
    meaning:
      'A role needs an SSD, but the disk is reported as rotational. Virtual disks report this regardless of the hardware.',
    hint: 'check that the data is on an SSD',
  },
  disk_short: {
    meaning: 'The disk is smaller than the roles on the host need together.',
    hint: 'give the host a larger disk',
  },
  memory_short: {
    meaning: 'The host has less memory than its roles need together.',
    hint: 'give the host more memory, or assign fewer roles to it',
  },
  not_enrolled: {
    meaning: 'A host is not enrolled, or this command did not connect to it.',
    hint: 'enroll the host, or leave it out',
  },
  port_taken: {
    meaning: 'A port that a role needs is used by another program or role.',
    hint: 'stop the other program, or use another port or host',
  },
  secret_sample: {
    meaning: 'A secret has a publicly known example value.',
    hint: 'set the secret to a value of your own',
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
