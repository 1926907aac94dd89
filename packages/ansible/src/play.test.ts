import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Json } from '@rolecall/protocol';
import { declaredBy, type Resource, writeFiles } from './testing/declared.ts';

const CACHE = join(import.meta.dirname, '../../../.cache');
let dir: string;
// Write inside the repository, so that the generated code can resolve its imports.
beforeAll(() => {
  mkdirSync(CACHE, { recursive: true });
  dir = mkdtempSync(join(CACHE, 'played-'));
});
afterAll(() => rmSync(dir, { recursive: true, force: true }));

let count = 0;
/** Converts a role with these tasks and files, and returns the resources that it declares. */
function resourcesOf(
  tasks: string,
  files: Readonly<Record<string, string>> = {},
  answers: Readonly<Record<string, Json>> = {},
): Promise<readonly Resource[]> {
  const name = `role${count++}`;
  writeFiles(join(dir, name), { 'tasks/main.yml': tasks, ...files });
  return declaredBy(join(dir, name), name, join(dir, `${name}-converted`), {}, answers);
}

test('resolves first_found with task variables in the file names', async () => {
  const tasks = `
- include_vars: "{{ lookup('first_found', params) }}"
  vars:
    params: { files: ["{{ ansible_distribution }}.yml", other.yml], paths: [vars/os] }
- include_tasks: "{{ item }}"
  with_first_found: ["setup-{{ ansible_os_family | lower }}-99.yml", "setup-{{ ansible_os_family | lower }}.yml"]
- copy: { content: "{{ one }}", dest: "{{ item }}" }
  loop: "{{ query('flattened', places) }}"
  vars: { places: [/etc/a, [/etc/b]] }
`;
  const list = await resourcesOf(tasks, {
    'vars/os/Debian.yml': 'one: 1',
    'vars/os/other.yml': 'one: 2',
    'tasks/setup-debian.yml': '- file: { path: /etc/setup, state: directory }',
  });
  expect(list.map(({ key, params }) => [key, params.content])).toEqual([
    ['/etc/setup', undefined],
    ['/etc/a', '1'],
    ['/etc/b', '1'],
  ]);
});

test('lets a template include a sibling template', async () => {
  const list = await resourcesOf('- template: { src: etc/app/a.j2, dest: ~/a, mode: "u=rw,go=" }', {
    'templates/etc/app/a.j2': "a {% include 'b.j2' %}",
    'templates/etc/app/b.j2': "{{ lookup('file', 'c') }}",
    'files/c': 'c\n',
  });
  expect(list).toMatchObject([{ key: '/root/a', params: { content: 'a c', mode: 0o600 } }]);
});

test('checks service and package facts on the host', async () => {
  const list = await resourcesOf(`
- service_facts:
- package_facts:
- file: { path: /etc/a, state: directory }
  when: "'ntp.service' in services and ansible_facts.services['ntp.service'].state == 'running'"
- file: { path: /etc/b, state: directory }
  when: "'nginx' not in ansible_facts.packages"
`);
  const [first, second] = list.map(({ onlyIf }) => onlyIf?.at(-1));
  expect(first).toContain("systemctl cat -- 'ntp.service'");
  expect(first).toContain("= 'running' ]");
  expect(second).toMatch(/^! .*'nginx'/);
});

test('lets apt resolve version patterns and target releases', async () => {
  const list = await resourcesOf(`
- apt: { name: "nodejs=16.*" }
- apt: { name: vim, default_release: bookworm-backports }
`);
  expect(list.map(({ params }) => params.argv.slice(-3))).toEqual([
    ['-o', 'Dpkg::Options::=--force-confold', 'nodejs=16.*'],
    ['--target-release', 'bookworm-backports', 'vim'],
  ]);
});

test('supports relative modes', async () => {
  const [directory, changed] = await resourcesOf(
    '- file: { path: /srv/a, state: directory, mode: "u+rwx,o-w", owner: www }',
  );
  expect(directory).toMatchObject({ kind: 'directory', key: '/srv/a' });
  expect(changed?.params.argv.join(' ')).toContain('chown');
});

test('treats a skipped task as unchanged', async () => {
  const list = await resourcesOf(`
- file: { path: /etc/other, state: directory }
  register: one
  when: inventory_hostname == 'another'
- file: { path: /etc/a, state: directory }
  when: not one.changed
- file: { path: /etc/b, state: directory }
  when: one.changed
`);
  expect(list.map(({ key }) => key)).toEqual(['/etc/a']);
});

test('reads the size of a file before the plan if a value uses it', async () => {
  const tasks = `
- stat: { path: /swap }
  register: found
- set_fact: { megabytes: "{{ (found.stat.size / 1024 / 1024) | int }}" }
  when: found.stat.exists
- copy: { content: "{{ megabytes | default(0) }}", dest: /etc/size }
`;
  const found = { rc: 0, stdout: '5242880 600 root root regular file', stderr: '' };
  expect((await resourcesOf(tasks, {}, { found })).map(({ params }) => params.content)).toEqual(['5']);
  const missing = { rc: 1, stdout: '', stderr: 'stat: cannot statx' };
  expect((await resourcesOf(tasks, {}, { found: missing })).map(({ params }) => params.content)).toEqual(['0']);
});

test('applies X only to the directories in a tree', async () => {
  const [, changed] = await resourcesOf('- file: { path: /srv/a, state: directory, recurse: true, mode: a+rX }');
  const tests = '( ! -perm -a=r -o -type d ! -perm -a=x )';
  expect(changed?.params.unless.join(' ')).toContain(`/srv/a ${tests}`);
});
