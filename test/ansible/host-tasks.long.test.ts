import { appendFileSync, cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { succeed } from '../fleet/harness/commands.ts';
import { out } from '../fleet/harness/fleet.ts';
import { type AnsibleFleet, startAnsibleFleet } from './hosts.ts';
import { installAnsible } from './install.ts';

/** Applies host tasks and delegations through a real controller and agents. host-task-checks.ts compares with Ansible. */
const DELEGATING_PLAY = `
- name: Register
  hosts: all
  tasks:
    - copy: { dest: /srv/release, content: "{{ release }}" }
      register: written
      notify: note
    - lineinfile: { path: /srv/members, line: "{{ inventory_hostname }} {{ release }}", create: true }
      delegate_to: web1
    - { command: 'true', run_once: true }
    - shell: echo unchanged >> /srv/notes
      when: written is not changed
    - shell: echo {{ store_password | upper }}
      register: password
    - copy: { dest: /srv/password, content: "{{ password.stdout }}" }
  handlers:
    - { name: note, shell: echo changed >> /srv/notes }
`;

const FIXTURE = join(import.meta.dirname, 'project');
const path = process.env.PATH;
let hosts: AnsibleFleet;
let project: string;
let site: string;

beforeAll(async () => {
  process.env.PATH = `${installAnsible('2.16')}:${path}`;
  hosts = await startAnsibleFleet([], { hosts: ['web1', 'web2'], reached: [] });
  project = mkdtempSync(join(tmpdir(), 'rolecall-project-'));
  site = join(project, 'rolecall/site.ts');
  cpSync(join(import.meta.dirname, 'host-tasks'), project, { recursive: true });
  cpSync(join(FIXTURE, 'group_vars/all/vault.yml'), join(project, 'group_vars/all.yml'));
  writeFileSync(join(project, 'hosts'), 'web1\nweb2\n');
  appendFileSync(join(project, 'site.yml'), DELEGATING_PLAY);
}, 1_800_000);

afterAll(async () => {
  process.env.PATH = path;
  await hosts?.remove();
  if (project !== undefined) rmSync(project, { recursive: true, force: true });
});

test('host tasks use results, trigger handlers only after a change, and hide what has no_log', async () => {
  const { fleet } = hosts;
  for (const host of fleet.lab.hosts) await out(host, 'mkdir', '-p', '/srv/app');
  const vault = ['--vault-password-file', join(FIXTURE, 'vault-password')];
  await succeed(fleet, ['import', 'ansible', project, '-e', 'release=1 dir=/srv/app', ...vault]);
  const runs = [await succeed(fleet, ['plan', site, '--diff'])];
  for (const kind of ['ansible.module', 'ansible.task'])
    expect(runs[0]?.stderr).toContain(`Trusted the pack for ${kind}`);
  expect(await out(fleet.host('web1'), 'ls', '/srv/app')).toBe('');
  for (let i = 0; i < 2; i++) runs.push(await succeed(fleet, ['apply', site, '-y', '-v']));
  for (const { stdout, stderr } of runs) expect(`${stdout}${stderr}`).not.toContain('hidden-token');
  expect((await succeed(fleet, ['plan', site, '--limit', 'web2'])).stdout).toContain('`run_once` tasks only run');
  const read = (name: string) => out(fleet.host('web2'), 'cat', `/srv/${name}`);
  // The second apply also finds the two directories that the first has copied.
  expect(await read('app/label')).toBe('script got 1.1, 42, nobody green 1.1, 2, 3\n');
  expect(await read('app/notes')).toBe('release 1.1\n- a\n- {{ 1 + 1 }}\n');
  expect(await read('app/log')).toBe('rescued 3\nalways\nhandled\nrescued 3\nalways\n');
  expect(await read('app/b.conf.j2')).toBe('b plain\n');
  expect(await read('app/host-filters')).toContain('["a", ["b"]] plain');
  expect(await read('notes')).toBe('changed\nunchanged\n');
  expect(await read('password')).toBe('CORRECT HORSE BATTERY STAPLE');
  expect(await out(fleet.host('web1'), 'cat', '/srv/members')).toBe('web1 1\nweb2 1\n');
  expect((await fleet.host('web2').exec(['test', '-e', '/srv/members'])).exitCode).toBe(1);
  expect(await out(fleet.host('web2'), 'systemctl', '--failed', '--no-legend')).not.toContain('rolecall');
  const { instances }: { instances: { done: { outcome: string; change: { key: string } }[] }[] } = JSON.parse(
    (await succeed(fleet, ['apply', site, '-y', '--limit', 'web1', '--json'])).stdout,
  );
  const changed = instances
    .flatMap(({ done }) => done)
    .flatMap(({ outcome, change }) => (outcome === 'changed' ? change.key : []));
  expect(changed).toContain('Find the version');
  expect(changed).not.toContain('Write a token without showing it');
}, 1_800_000);
