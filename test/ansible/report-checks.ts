import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { importProject } from '@rolecall/ansible/convert';
import { checkTypes } from '@rolecall/compiler/check-types';
import { writeProject } from './differential.ts';

const UNSUPPORTED = {
  'ansible.cfg': '[defaults]\ninventory = hosts\nhash_behaviour = merge\n[sudo_become_plugin]\nuser = db\n',
  hosts: 'web1\n',
  'group_vars/all.yml': `ports: { 443: https, 80: http }
shmmax: 18446744073692774399
token: "{{ lookup('community.hashi_vault.hashi_vault', 'app') }}"
packages: { "php{{ version }}": present }
`,
  'roles/app/meta/main.yml': 'dependencies: [{ role: base, become_user: app }]',
  'roles/base/tasks/main.yml': '- command: a',
  'site.yml': `- hosts: all
  tasks: [{ set_fact: { port: 1 } }]
- hosts: all
  vars_prompt: [{ name: release }]
  vars_files: [missing.yml]
  module_defaults: { command: { chdir: / } }
  tasks: [{ command: "echo {{ port | default(2) }}", notify: restart }]
- hosts: localhost
  tasks: [{ command: a }]
- { hosts: all, become_user: db, tasks: [{ include_role: { name: app } }] }
`,
};

/** Checks that whatever is not converted exactly is reported, and that only the `todo` calls fail to compile. */
export async function checkReports(project: string): Promise<void> {
  writeProject(project, UNSUPPORTED);
  const into = join(project, 'rolecall');
  const { findings } = importProject({
    folder: project,
    playbook: join(project, 'site.yml'),
    into,
    withModules: false,
  });
  expect(findings.left.map(({ at, what }) => `${at} ${what}`)).toEqual(
    [
      'ansible.cfg:3 the setting DEFAULT_HASH_BEHAVIOUR',
      'ansible.cfg:5 the setting sudo_become_plugin.user',
      'site.yml:8 the play runs on localhost',
      'site.yml:6 `module_defaults`',
      'site.yml:4 `vars_prompt`',
      'site.yml:5 `vars_files`',
      'site.yml:7 notifies "restart"',
      'site.yml:3 it reads port',
      'site.yml:10 Ansible overrides `become_user` of the dependency on base',
    ].map((text) => expect.stringContaining(text)),
  );
  expect(findings.differences.filter(({ at }) => at.startsWith('group_vars'))).toMatchObject([
    { at: 'group_vars/all.yml:1', what: expect.stringContaining('numbers as keys') },
    { at: 'group_vars/all.yml:4', what: expect.stringContaining('key with Jinja') },
    { at: 'group_vars/all.yml:2', what: expect.stringContaining('2^53') },
    { at: 'group_vars/all.yml:3', what: expect.stringContaining('hashi_vault` lookup') },
  ]);
  expect(readFileSync(join(into, 'IMPORT.md'), 'utf8')).toContain('| site.yml:6 | `module_defaults` |');
  const errors = await checkTypes(join(into, 'site.ts'));
  expect(errors.map(({ message }) => message)).toEqual(findings.left.map(() => expect.stringContaining("'never'")));
}
