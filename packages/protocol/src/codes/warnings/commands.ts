import type { CodeTable } from '../entry.ts';

/** Warnings from the compiler, the playbook converter and commands that start no run. */
export const COMMAND_WARNINGS = {
  advisories_incomplete: {
    meaning: 'An import lacks most of the advisories of a release, so it does not show that they are up to date.',
    hint: 'import the complete set of OSV records for that release',
  },
  advisory_gap: {
    meaning: 'The advisories do not cover some of the software on a host, so it may be vulnerable without a finding.',
    hint: "check that software against its vendor's advisories",
  },
  ansible_warning: {
    meaning: 'Ansible printed a warning while it read the playbook or the inventory.',
    hint: "see Ansible's documentation",
  },
  backup_lacks_files: {
    meaning: 'A backup of the controller lacks keys or files that its store needs. `--allow-incomplete` permits that.',
    hint: 'keep any earlier backup that has these files',
  },
  backup_needs_attention: {
    meaning: 'The backups of a use are late, failed, held or unreadable, or their state is unknown.',
    hint: 'for the fix, run: controller doctor',
  },
  backup_origin_unknown: {
    meaning: 'The recovery key names no controller, so Rolecall cannot check which controller signed the backup.',
    hint: 'before you trust the backup, check who can write to the repository',
  },
  certificate_at_risk: {
    meaning: 'A host reports that a certificate could not be renewed, or that its service does not present it yet.',
    hint: 'fix the cause before the certificate expires; for details, see the journal of rolecall-agent on the host',
  },
  clients_may_lose_access: {
    meaning: 'A rotation updates only the clients that a site declares. Other clients keep the old secret.',
    hint: 'declare all clients and their access in a site first, or give them the new secret yourself',
  },
  columns_omitted: {
    meaning: 'The expression of a query mentions more facts than the result has columns.',
    hint: 'choose the columns with --select',
  },
  commit_not_recorded: {
    meaning: "The site is in a git repository, but the run's history will not say which commit it came from.",
    hint: 'make sure that git can read the repository',
  },
  controller_backup_not_encrypted: {
    meaning: 'A backup of the controller holds its keys and every secret.',
    hint: 'encrypt it with --recipient or --passphrase-file',
  },
  controller_warning: {
    meaning: 'A controller of an earlier release sent a warning, which has no code.',
    hint: 'upgrade the controller to get a code for this warning',
  },
  group_name_clash: {
    meaning: 'Two labels or roles have the same name as an Ansible group, so a play for one also runs on the other.',
    hint: 'rename one of them',
  },
  handler_missing: {
    meaning: 'A task notifies a handler that does not exist. As in Ansible, the task fails once it changes something.',
    hint: 'correct the name in `notify`, or add the handler',
  },
  host_guessed: {
    meaning: 'An inventory host was matched with an enrolled host of another name, by its address or a similar name.',
    hint: 'set rolecall_host to confirm',
  },
  host_offline: {
    meaning:
      'A host has been disconnected for a short time, as during a reboot. Later, `doctor` reports it as a problem.',
    hint: 'if it does not reconnect, see the journal of rolecall-agent on the host',
  },
  jinja_differs: {
    meaning: "Rolecall evaluates Jinja itself. For a few kinds of values, the result can differ from Ansible's.",
    hint: 'compare the result with that of Ansible',
  },
  login_overridden: {
    meaning: 'An environment variable selects the controller, so later commands will not use the saved login.',
    hint: 'unset the variable',
  },
  may_trigger_handler: {
    meaning:
      'The plan cannot tell whether a task will change something. If it does, its handlers may restart services.',
    hint: 'apply at a time when those handlers may run',
  },
  no_environment: {
    meaning: 'A site is evaluated in a sandbox on the controller, which has no environment variables.',
    hint: 'declare `parameters`, and set them with --set NAME=VALUE or --env FILE',
  },
  no_history: {
    meaning: 'Rolecall records the history of facts, but not of roles and labels.',
    hint: 'select the hosts by name or by facts if their roles or labels have changed since then',
  },
  not_in_site: {
    meaning: '`discover` found something that it could not express in the site that it generated.',
    hint: 'add it to the site yourself if you need it',
  },
  omitted: {
    meaning: 'A tag in a Terraform state is too long to become a label, so the site cannot select hosts by it.',
    hint: 'shorten the tag if the site needs it',
  },
  password_generated: {
    meaning:
      'The file of a `password` lookup does not exist, so the hosts get a new password, as they would in Ansible.',
    hint: 'if the hosts already have a password, restore its file before you apply',
  },
  play_has_no_hosts: {
    meaning: "No host of the inventory matches a play's `hosts`, so the play is skipped.",
    hint: 'check the pattern and the inventory',
  },
  playbook_detail: {
    meaning: 'A playbook runs slightly differently than in Ansible, in a way that needs no decision.',
    hint: 'to let Ansible itself run the playbook, use controller ansible-playbook',
    isNote: true,
  },
  playbook_differs: {
    meaning: 'A keyword, a setting or a fact works differently than in Ansible, which can affect the result.',
    hint: 'if that matters, use controller ansible-playbook',
  },
  runs_as_root: {
    meaning: 'Ansible runs tasks without `become` as the user that logs in. Without one, agents run them as root.',
    hint: 'set ansible_user, or pass -u',
  },
  safety_overridden: {
    meaning: 'A plan that waits for approval overrides a maintenance window, a freeze or a safety check.',
    hint: 'approve it only if you agree with that',
  },
  saved_login_used: {
    meaning: 'This machine runs a controller, but the current saved login takes precedence over it.',
    hint: "to use this machine's controller, add --data; to confirm the login, add --context",
  },
  secret_not_redacted: {
    meaning: 'Very short values occur in ordinary text, so Rolecall does not replace them in output and logs.',
    hint: 'use a longer value',
  },
  shell_line: {
    meaning: 'Commands are arrays of a program and its arguments. No shell splits them, or interprets operators.',
    hint: "put the whole line in ['sh', '-c', '…']",
  },
  site_shared: {
    meaning: "A playbook's site is named after its project's directory. Two directories of one name share its history.",
    hint: 'if they are different projects, rename one of the directories',
  },
  task_failed: {
    meaning: 'A task of a playbook failed. The play continued, because of `ignore_errors` or a block that handles it.',
    hint: 'if this failure is expected, describe it with `failed_when`',
  },
  token_expires: {
    meaning: "An operator's token expires soon. Whatever uses it will then be refused.",
    hint: 'create a new token before then',
  },
  token_ignored: {
    meaning: "A token file was given, but the command uses this machine's socket, which has the rights of an admin.",
    hint: 'to use the token, add --controller https://HOST:PORT',
  },
  unfinished_work: {
    meaning: 'An agent resumes the work of an interrupted apply as soon as it starts, even if it starts for a plan.',
    hint: 'plan again afterwards to see the remaining changes',
  },
  unused_resource: {
    meaning: 'A function such as `file` only describes a resource. Nothing happens unless the role returns it.',
    hint: 'add it to the array that the role returns',
  },
  value_in_plain_text: {
    meaning: 'A value or a file of a playbook is stored in the site, or shown in plans, where operators can read it.',
    hint: 'if it is confidential, make it a string in a vault, or use controller ansible-playbook',
  },
} as const satisfies CodeTable;
