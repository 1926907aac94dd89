import type { CodeTable } from '../entry.ts';
import { AGENT_WARNINGS } from './agent.ts';
import { NETWORK_WARNINGS } from './network.ts';

/** Warnings from the agent and the built-in kinds. */
export const RESOURCE_WARNINGS = {
  ...AGENT_WARNINGS,
  ...NETWORK_WARNINGS,
  account_expired: {
    meaning: 'The account has an expiry date that was set on the host and has passed, so logins to it fail.',
    hint: 'clear the date with `chage -E -1`, or declare the user as locked',
  },
  account_shadowed: {
    meaning:
      'MySQL uses the most specific account that matches a client. Another account with the same name matches some of the same clients.',
    hint: 'declare the other account, or drop it if no client needs it',
  },
  artifact_changed: {
    meaning:
      'The unpacked files differ from the archive or the declaration. Rolecall does not change them back, because that may be intended.',
    hint: 'to unpack it again, move the directory of that version away',
  },
  artifact_version_kept: {
    meaning: 'An old version is beyond `keep`, but Rolecall does not delete it, because it may hold data.',
    hint: 'move your data out of that version, and delete it yourself',
  },
  blacklisted_module_in_use: {
    meaning:
      'A blacklisted module stays loaded until the next boot. If a disk or the network needs it, the host will not come back from that boot.',
    hint: 'check that the host can boot without the module',
  },
  change_not_durable: {
    meaning:
      'Something on the host will undo this change, such as a reboot or a package upgrade, until the next apply repeats it.',
    hint: 'use a path that persists, such as one in /etc',
  },
  checkout_edited: {
    meaning:
      'Tracked files in a git checkout were edited on the host. Rolecall never discards them, and refuses to change the revision.',
    hint: 'commit and push the edits, or discard them on the host',
  },
  duplicate_repository: {
    meaning: 'Another sources file lists the same repository. It stays in effect even if you remove this resource.',
    hint: 'remove the entry from that file',
  },
  existing_files_unchanged: {
    meaning: 'A new group ID or home directory does not change or move existing files.',
    hint: 'change or move the files yourself',
  },
  filesystem_not_grown: {
    meaning: 'The device is larger than its file system, which can only grow while it is mounted read-write.',
    hint: 'mount it, and apply again',
    isNote: true,
  },
  inherited_access: {
    meaning:
      'The parent directory has the setgid bit or a default ACL. The new entry gets other access rights than it would if another program created it.',
    hint: 'set `group` and `mode` to what you need',
  },
  irreversible_change: {
    meaning: 'A rollback cannot undo this change.',
    hint: 'check the value before you apply',
  },
  job_failed_last_run: {
    meaning: "The last run of a timer's job failed.",
    hint: "read the job's log, and fix the cause",
  },
  job_may_start: {
    meaning: 'A `unit` changes the schedule of a running timer, which can start its job during the apply.',
    hint: 'apply when the job may run, or declare it with timer(), which waits for the next time',
  },
  job_never_runs: {
    meaning: 'A cron job or a timer is in place, but does not run, or stops running at the next boot.',
    hint: 'fix the cause, or remove the job',
  },
  kept_until_reboot: {
    meaning: 'A setting is no longer declared, but the running kernel keeps it until the next boot.',
    hint: 'reboot the host if it must end now',
    isNote: true,
  },
  key_expires: {
    meaning:
      'The signing key of a repository has expired, or expires within 30 days. No packages can be installed from it after that.',
    hint: 'replace the key',
  },
  keys_not_exclusive: {
    meaning: 'sshd also accepts keys from a source that `exclusive` cannot check, so undeclared keys may still work.',
    hint: "remove that source from sshd's configuration, or check its keys yourself",
  },
  log_rotated_twice: {
    meaning: "Another file in logrotate's configuration names the same log, which makes logrotate fail.",
    hint: 'remove the log from one of the files',
  },
  logins_ended: {
    meaning: 'Removing the user or its shell ends logins that work now.',
    hint: 'check that the account is no longer needed',
  },
  major_upgrade_possible: {
    meaning: 'The stream of a dnf module decides which major version its packages are upgraded to.',
    hint: 'check that the installed version matches the stream',
  },
  may_reboot: {
    meaning: 'The host reboots if an earlier change requires it, which a plan cannot predict.',
    hint: 'apply when the host can be down',
  },
  no_effect_in_container: {
    meaning: 'The kernel belongs to the machine that runs the container, so Rolecall only saves the setting.',
    hint: 'set it on the machine that runs the container',
  },
  old_key_left: {
    meaning: 'A key that the site no longer declares stays on the host.',
    hint: 'remove the old key',
  },
  package_lists_missing: {
    meaning: 'The host has no package lists, or none for one of its repositories, so available updates may be missing.',
    hint: 'refresh the package lists',
  },
  package_not_replaced: {
    meaning:
      'The package provides something that hosts usually need, such as a time daemon, and the site declares no successor.',
    hint: 'declare one of those packages if the host needs it',
  },
  packages_half_installed: {
    meaning:
      'An installation failed or was interrupted. apt regards such packages as up to date, although they may not work.',
    hint: 'run `dpkg --audit` on the host, and repair the packages that it lists',
  },
  packages_not_required: {
    meaning: 'A Python environment has packages that its requirements no longer name. They stay installed.',
    hint: 'remove them with `pip uninstall`',
    isNote: true,
  },
  reboot_reason: {
    meaning: 'The plan reboots the host, because an update needs it.',
    hint: 'apply when the host can be down',
    isNote: true,
  },
  sections_ignored: {
    meaning: 'The file has several `[sections]`, but its declared format cannot tell them apart.',
    hint: "use `format: 'ini'` or `lines`",
  },
  selinux_disabled: {
    meaning: 'SELinux is disabled on the host, so Rolecall does not manage its settings there.',
    hint: 'enable SELinux, or declare the setting only for hosts that have it',
    isNote: true,
  },
  sessions_stay_open: {
    meaning: 'Locking an account prevents new logins, but does not end its sessions or programs.',
    hint: 'end them yourself',
  },
  setting_not_loaded: {
    meaning:
      'A running service reports another value than the declared one. The message names what it is waiting for, such as a restart.',
    hint: 'do what the setting is waiting for, when the service can be interrupted',
  },
  swap_moved_to_memory: {
    meaning: 'Turning swap off moves its contents into memory, which takes time and can slow the host down.',
    hint: 'apply when the host has enough free memory',
  },
  tables_not_changed: {
    meaning: 'A new owner, character set or collation applies to the database, but not to its existing tables.',
    hint: 'change the tables with ALTER TABLE',
  },
  undeclared_file_removed: {
    meaning: '`exclusive` removes the files in a directory that no role declares. A rollback can restore them.',
    hint: 'to keep the file, declare it or add it to `except`',
  },
  undeclared_key_removed: {
    meaning: '`exclusive` removes the SSH keys that the site does not declare. They can no longer be used to log in.',
    hint: 'to keep the key, declare it',
  },
  updates_held_back: {
    meaning: 'Updates are available, but a hold, a declaration or a dependency prevents them.',
    hint: 'remove the cause if you want these updates',
  },
  waits_for_reboot: {
    meaning: 'The declared setting is saved, but the running kernel cannot take it until the next boot.',
    hint: 'reboot the host when it can be down',
  },
  waits_for_restart: {
    meaning: 'A running program still uses its old configuration.',
    hint: 'restart it when it can be interrupted',
  },
} as const satisfies CodeTable;
