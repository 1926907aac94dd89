/** Ansible's built-in variables that a site does not have. test/ansible checks both lists against Ansible's own. */
const VARIABLES =
  `ansible_async_path ansible_collection_name ansible_config_file ansible_dependent_role_names ansible_forks
  ansible_index_var ansible_inventory_sources ansible_limit ansible_loop ansible_loop_var ansible_parent_role_names
  ansible_parent_role_paths ansible_play_name ansible_play_role_names ansible_playbook_python ansible_role_names
  ansible_run_tags ansible_search_path ansible_skip_tags discovered_interpreter_python inventory_dir inventory_file
  role_names role_uuid template_destpath template_fullpath template_host template_mtime template_path template_run_date
  template_uid`.split(/\s+/);

/** The facts of Linux hosts that the agent does not gather. */
const FACTS =
  String.raw`bios_(?:date|vendor|version) (?:board|chassis|product)_(?:asset_tag|name|serial|uuid|vendor|version)
  cmdline device_links distribution_file_parsed distribution_minor_version (?:effective|real)_(?:user|group)_ids? facter
  fibre_channel_wwn flags form_factor hostnqn is_chroot iscsi_iqn kernel_version loadavg locally_reachable_ips lvm
  memfree_mb memory_mb ohai proc_cmdline processor processor_threads_per_core ssh_host_key_\w+_public\w* ssh_host_pub_keys
  swapfree_mb system_capabilities(?:_enforced)? system_vendor systemd uptime_seconds user_(?:gecos|gid|shell|uid)
  userspace_(?:architecture|bits) virtualization_tech_(?:guest|host)`.split(/\s+/);

/** These capture the name. A key in YAML defines a variable, and does not read it. */
export const MISSING_VARIABLE = new RegExp(`(?<![\\w.])(${VARIABLES.join('|')})\\b(?!: )`);
export const MISSING_FACT = new RegExp(`\\bansible_(?:facts(?:\\.get)?\\W{1,3})?(${FACTS.join('|')})\\b(?!: )`);
