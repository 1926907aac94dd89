import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { noEquivalentReason } from '../convert/module-categories.ts';
import type { Task } from '../convert/read-task.ts';
import { forFamilies } from '../convert/target-families.ts';
import { declaredBy, writeFiles } from '../testing/declared.ts';

const CACHE = join(import.meta.dirname, '../../../../.cache');
mkdirSync(CACHE, { recursive: true });
const dir = mkdtempSync(join(CACHE, 'rhel-'));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

const ROCKY = {
  id: 'rocky',
  version: '9.5',
  selinux: { mode: 'enforcing', configuredMode: 'enforcing', policy: 'targeted' },
};

let count = 0;
function resourcesOf(tasks: string, os: object = ROCKY, files = {}) {
  const name = `role${count++}`;
  writeFiles(join(dir, name), { 'tasks/main.yml': `[${tasks}]`, ...files });
  return forFamilies(['debian', 'rhel'], () =>
    declaredBy(join(dir, name), name, join(dir, `${name}-out`), {}, {}, undefined, os),
  );
}

test('an import for both families picks the tasks for each host', async () => {
  const tasks = `{ include_tasks: "{{ ansible_os_family }}.yml" },
    { apt: { name: ufw }, when: "ansible_os_family == 'Debian'" },
    { seboolean: { name: httpd_unified, state: no, persistent: yes }, when: "ansible_selinux.status == 'enabled'" }`;
  const files = {
    'tasks/RedHat.yml': '[{ package: { name: "httpd-0:2.4.62-1.el9", allow_downgrade: yes } }]',
    'tasks/Debian.yml': '[{ apt: { name: apache2 } }]',
  };
  expect(await resourcesOf(tasks, ROCKY, files)).toMatchObject([
    { key: 'httpd' },
    { key: 'httpd_unified', params: { on: false } },
  ]);
  expect(await resourcesOf(tasks, {}, files)).toMatchObject([{ key: 'apache2' }, { key: 'ufw' }]);
});

test.each([
  [
    'dnf: { name: [java-1.8.0-openjdk, "nginx-1:1.24.0-1.el9"], allow_downgrade: yes }',
    [{ key: 'java-1.8.0-openjdk' }, { key: 'nginx', params: { version: '1:1.24.0-1.el9' } }],
  ],
  ['yum: { name: "*", state: latest, security: yes }', [{ kind: 'packageUpdates', key: 'security' }]],
  [
    'yum_repository: { name: a.b, description: A, baseurl: "file:///a", gpgcheck: yes }',
    [{ params: { keys: { '[a.b] gpgcheck': '1' } } }],
  ],
  ['seport: { ports: "81,90-91", proto: tcp, setype: http_port_t }', [{ key: '81/tcp' }, { key: '90-91/tcp' }]],
  ['sefcontext: { target: "/srv/a(/.*)?", setype: etc_t }', [{ key: '/srv/a', params: { type: 'etc_t' } }]],
  [
    'selinux: { state: permissive, policy: targeted }',
    [{ params: { keys: { SELINUX: 'permissive' } } }, { params: { argv: ['setenforce', 'Permissive'] } }],
  ],
  [
    'ansible.posix.firewalld: { port: 80/tcp, state: enabled, permanent: yes, immediate: yes }',
    [{ key: 'firewalld: add port=80/tcp --permanent' }, { key: 'firewalld: add port=80/tcp' }],
  ],
])('converts %s', async (task, resources) => expect(await resourcesOf(`{ ${task} }`)).toMatchObject(resources));

test.each([
  ['dnf', { name: '@Development tools' }],
  ['dnf', { name: 'nginx-1.24.0' }],
  ['dnf', { name: 'nginx-1:1.24.0-1.el9' }],
  ['dnf', { name: 'nginx-{{ nginx_version }}' }],
  ['dnf', { name: 'cuda-toolkit-12-4', allow_downgrade: true }],
  ['dnf', { name: 'kernel-5.14.0-1.el9', state: 'absent' }],
  ['dnf', { name: 'nginx', enablerepo: 'epel' }],
  ['seboolean', { name: 'httpd_unified', state: true }],
  ['sefcontext', { target: '/srv/.*\\.log', setype: 'var_log_t' }],
])('leaves %s %j to the original module', (module, given) => {
  expect(noEquivalentReason({ module, given } as unknown as Task)).toEqual(expect.any(String));
});

test("the guard of a firewalld task ignores firewall-cmd's notice about the default zone", () => {
  writeFileSync(join(dir, 'firewall-cmd'), '#!/bin/sh\necho a notice; echo; echo yes', { mode: 0o755 });
  const check = (action: string) =>
    spawnSync('sh', [join(import.meta.dirname, 'firewalld.sh'), 'check', action, 'port=80/tcp'], {
      env: { PATH: `${dir}:${process.env.PATH}` },
    }).status;
  expect([check('add'), check('remove')]).toEqual([0, 1]);
});
