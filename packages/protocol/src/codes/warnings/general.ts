import type { CodeTable } from '../entry.ts';

/** Warnings that many kinds and roles share, and the default codes of warnings that have none. */
export const GENERAL_WARNINGS = {
  agent_too_old: {
    meaning: "The host's agent is from an earlier release, and lacks something that the site or the plan needs.",
    hint: 'run: controller hosts upgrade',
  },
  check_skipped: {
    meaning: 'A check could not run, so Rolecall does not know whether the problem that it looks for exists.',
    hint: 'fix the cause and try again, or check it yourself',
  },
  insecure_mirror: {
    meaning:
      'A checksum in `rolecall.lock` came from a mirror without TLS, so anyone on the way could have replaced it.',
    hint: "use an https mirror, or compare the checksum in rolecall.lock with the publisher's",
    manual: 'how-to/sites/artifacts#use-a-mirror-or-a-proxy',
  },
  command_warning: {
    meaning: 'A command or a host program printed a line that starts with `warning:` and has no code.',
    hint: 'see the documentation of the program that printed it',
  },
  more_warnings: {
    meaning: 'There were more warnings than one result can hold. The others may have different codes.',
    hint: 'fix the causes of the warnings that are shown, and plan again to see the rest',
  },
  resource_warning: {
    meaning: 'A custom kind, an `assert` or an agent of an earlier release gave a warning without a code.',
    hint: 'see the documentation of the role that declares the resource',
  },
  role_warning: {
    meaning: 'A role gave a warning without a code. Warnings in runs of earlier releases have this code too.',
    hint: 'see the documentation of the role',
  },
  setting_not_in_effect: {
    meaning: 'A declared setting is not in effect, because something else overrides it or it has not been loaded.',
    hint: 'remove whatever overrides the setting, or change the site to match the host',
  },
} as const satisfies CodeTable;
