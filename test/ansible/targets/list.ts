/** The playbooks to run, for targets that have a script instead of being a role. */
export const PLAYBOOKS: Readonly<Record<string, readonly string[]>> = {
  connection: ['test_connection.yml', 'test_reset_connection.yml', 'test_reset_connection_templated.yml'],
  // Its main playbook logs in to this machine's loopback addresses, and asserts on SSH_CONNECTION.
  delegate_to: [
    'delegate_and_nolog.yml',
    'delegate_facts_block.yml',
    'test_delegate_to_loop_caching.yml',
    'delegate_facts_loop.yml',
  ],
  fetch: ['run_fetch_tests.yml'],
};

/**
 * Integration targets of ansible-core that need no network. On this machine, they write only to their own directory
 * and to Ansible's temporary directories. They do change `testhost`, so it must be a throwaway host.
 */
export const TARGETS: readonly string[] = [
  ...Object.keys(PLAYBOOKS),
  'become',
  'async',
  'async_fail',
  'wait_for_connection',
  'task-timeout',
  'ping',
  'missing-interpreter',
  'changed_when',
  'failed_when',
  'embedded_module',
  'getent',
  'module_utils_common.respawn',
  'module_utils_ansible_release',
  'lookup_dict',
  'lookup_items',
  'lookup_list',
  'lookup_nested',
  'lookup_together',
  'lookup_indexed_items',
  'filter_urls',
  'var_inheritance',
  'old_style_modules_posix',
  'want_json_modules_posix',
  'tempfile',
  'task_ordering',
  'filter_urlsplit',
  'stat',
  'raw',
  'facts_d',
  'script',
];
