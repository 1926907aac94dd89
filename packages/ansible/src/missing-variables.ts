const combinations = (...parts: readonly string[]): readonly string[] =>
  parts
    .map((part) => part.split(' '))
    .reduce((starts, ends) => starts.flatMap((start) => ends.map((end) => `${start}_${end}`)));

/** Ansible's built-in variables that a site does not have. test/ansible checks both lists against Ansible's own. */
export const MISSING_VARIABLES =
  `ansible_async_path ansible_collection_name ansible_config_file ansible_dependent_role_names ansible_forks
  ansible_inventory_sources ansible_limit ansible_parent_role_names
  ansible_parent_role_paths ansible_play_name ansible_play_role_names ansible_playbook_python ansible_role_names
  ansible_run_tags ansible_search_path ansible_skip_tags discovered_interpreter_python inventory_dir inventory_file
  role_names role_uuid template_destpath template_fullpath template_host template_mtime template_path template_run_date
  template_uid`.split(/\s+/);

/** The facts of Linux hosts that the agent does not gather. */
const FACTS = [
  ...`bios_date bios_vendor bios_version cmdline device_links distribution_file_parsed distribution_minor_version facter
  fibre_channel_wwn flags form_factor hostnqn is_chroot iscsi_iqn kernel_version loadavg locally_reachable_ips lvm
  memfree_mb memory_mb ohai proc_cmdline processor processor_threads_per_core ssh_host_pub_keys swapfree_mb
  system_capabilities system_capabilities_enforced system_vendor systemd uptime_seconds user_gecos user_gid user_shell
  user_uid userspace_architecture userspace_bits virtualization_tech_guest virtualization_tech_host`.split(/\s+/),
  ...combinations('board chassis product', 'asset_tag name serial uuid vendor version'),
  ...combinations('effective real', 'user group', 'id ids'),
  ...combinations('ssh_host_key', 'dsa rsa ecdsa ed25519', 'public public_keytype'),
];

/** The facts that the agent lacks, or only approximates, as variables. */
export const INEXACT_FACTS: readonly string[] = [
  ...FACTS,
  ...`apparmor date_time default_ipv4 default_ipv6 devices dns domain env fqdn local lsb mounts processor_cores
  processor_count python python_version selinux selinux_python_present user_dir user_id virtualization_role
  virtualization_type`.split(/\s+/),
].map((name) => `ansible_${name}`);

/** These capture the name. A key in YAML defines a variable, and does not read it. */
export const MISSING_VARIABLE = new RegExp(`(?<![\\w.])(${MISSING_VARIABLES.join('|')})\\b(?!: )`);
export const MISSING_FACT = new RegExp(`\\bansible_(?:facts(?:\\.get)?\\W{1,3})?(${FACTS.join('|')})\\b(?!: )`);
