import { join } from 'node:path';
import { tryRole } from './try-role.ts';

const ROLES = join(import.meta.dirname, 'project/roles');

test.each(['common', 'web'])(
  'the converted role %s produces the same host state as Ansible',
  async (name) => {
    const { ansible, plan, apply, again, differences } = await tryRole({
      role: join(ROLES, name),
      vars: join(import.meta.dirname, 'project/group_vars/web/vars.yml'),
      packages: ['tree'],
    });
    expect([ansible.exitCode, apply.exitCode]).toEqual([0, 0]);
    expect(plan.stdout).toContain('nothing to change');
    expect(again.stdout).not.toMatch(/changed|failed=/);
    expect(differences).toEqual([]);
  },
  1_800_000,
);
