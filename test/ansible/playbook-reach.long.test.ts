import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { importProject, judgeFindings } from '@rolecall/ansible/convert';
import { writeFiles } from '../../packages/ansible/src/testing/declared.ts';
import { ensureAnsible } from './install.ts';
import { resourcesIn } from './model.ts';

/** Inside the repository, so that this process can import the sites. */
const CACHE = join(import.meta.dirname, '../../.cache');
let folder: string;

beforeAll(() => void ensureAnsible(), 900_000);
beforeEach(() => {
  mkdirSync(CACHE, { recursive: true });
  folder = mkdtempSync(join(CACHE, 'reach-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

/** Converts a project that nothing is wrong with. Returns a function that lists the resources of a host. */
async function convert(files: Record<string, string>, isDirect = true) {
  writeFiles(folder, { hosts: 'web\n', ...files });
  const [playbook, inventory, into] = [join(folder, 'site.yml'), join(folder, 'hosts'), join(folder, 'out')];
  const direct = isDirect && { direct: { name: 'shop', args: [], fingerprint: () => 'x' } };
  const { findings } = importProject({ folder, playbook, inventory, into, withModules: true, ...direct });
  expect(isDirect ? judgeFindings(findings, false).reasons : findings.left).toEqual([]);
  return resourcesIn((await import(join(into, 'site.ts'))).default);
}

const write = (name: string, content: string) => `copy: {dest: "/etc/${name}.txt", content: "${content}"}`;
const UNCONVERTIBLE = '- {command: hostname, connection: local}';

test.each([true, false])('no file is omitted because of its name (direct: %s)', async (isDirect) => {
  const resources = await convert(
    {
      'site.yml': `- hosts: web
  become: true
  vars: {provider: amazon, tool: arch}
  roles: [app]
  tasks: [include_role: {name: app, tasks_from: rpm}]`,
      'roles/app/tasks/main.yml': `
- {include_vars: "{{ item }}", with_first_found: ["{{ provider }}.yml", default.yml]}
- include_tasks: yum.yml
- {include_tasks: "{{ item }}", with_first_found: ["tool-{{ tool }}.yml", tool-default.yml]}
- include_tasks: "setup-{{ ansible_os_family }}.yml"
- {include_tasks: "{{ item }}", with_first_found: [{files: ["os-{{ ansible_distribution | lower }}.yml"], skip: true}]}
- {include_tasks: "{{ lookup('first_found', params) }}", vars: {params: {files: ["setup-{{ ansible_os_family }}.yml"]}}}
- {import_tasks: other.yml, when: ansible_os_family == 'Suse'}
- {include_role: {name: epel}, when: ansible_os_family == 'RedHat'}
- {${write('e', 'undefined')}, when: [(nothing is defined) == false, tool is string, tool is not none]}`,
      'roles/app/vars/amazon.yml': 'target: s3',
      'roles/app/vars/default.yml': 'target: disk',
      'roles/app/tasks/yum.yml': `- ${write('a', '{{ target }}')}`,
      'roles/app/tasks/tool-arch.yml': `- ${write('b', 'arch')}`,
      'roles/app/tasks/tool-default.yml': `- ${write('b', 'default')}`,
      'roles/app/tasks/setup-Debian.yml': `- ${write('c', 'debian')}`,
      'roles/app/tasks/rpm.yml': `- ${write('d', 'rpm')}`,
      'roles/app/tasks/setup-RedHat.yml': UNCONVERTIBLE,
      'roles/app/tasks/os-plan9.yml': UNCONVERTIBLE,
      'roles/app/tasks/other.yml': UNCONVERTIBLE,
      'roles/epel/tasks/main.yml': UNCONVERTIBLE,
    },
    isDirect,
  );
  const contents = resources('web').flatMap(
    ({ params }) => /"content":"(\w+)"/.exec(JSON.stringify(params))?.[1] ?? [],
  );
  expect([...new Set(contents)]).toEqual(['s3', 'arch', 'debian', 'undefined', 'rpm']);
});

test('a task is only refused on a host that would run it', async () => {
  const local = 'command: make, delegate_to: localhost';
  const resources = await convert({
    hosts: 'web\nimage image=a\nitems wanted=1\nflags flags=1\nserver server=1\nlocal local=1\n',
    'site.yml': `- hosts: all
  become: true
  roles: [{role: build, when: image is defined}, {role: local, connection: local, when: local is defined}]
  tasks:
    - {include_tasks: roles/build/tasks/main.yml, when: image is defined}
    - {${local}, with_items: ["{{ image.name }}"], register: made, when: image is defined, changed_when: made.rc}
    - {${local}, loop: [1, 2], register: each, when: "item == wanted | default(0)"}
    - {command: make, connection: local, loop: "{{ nothing | default([]) }}"}
    - {command: "true", register: ran}
    - {${local}, when: image is defined and ran.rc == 0}
    - {${local}, with_items: [[1, 2]], register: ran, when: false}
    - {block: [{command: make, loop: [1], vars: {a: 1}}, import_tasks: more.yml], connection: local, when: false}
    - {command: make, become_flags: -i, when: flags is defined}
    - {shell: "serve &", when: server is defined}
    - {command: "echo {{ made.skipped }} {{ each.results | map(attribute='item') | join('+') }}"}`,
    'roles/build/tasks/main.yml': `- {${local}, loop: [1], register: built}\n- {command: make, when: built is changed}`,
    'roles/local/tasks/main.yml': '- command: make',
    'more.yml': '- command: make',
  });
  expect(JSON.stringify(resources('web'))).toMatch(/echo True 1\+2/);
  expect(() => resources('image')).toThrow('delegate_to');
  expect(() => resources('items')).toThrow('delegate_to');
  expect(() => resources('local')).toThrow(/site.yml:3 for role local: `connection`/);
  expect(() => resources('flags')).toThrow('become_flags');
  expect(() => resources('server')).toThrow('background');
});

test('files next to the playbook are found through the variables and loops of enclosing includes', async () => {
  const resources = await convert({
    'site.yml': '- {hosts: web, become: true, roles: [{role: people, team: [ann]}, {role: people, team: [bob]}]}',
    'roles/people/tasks/main.yml':
      '- {include_tasks: person.yml, loop: "{{ team }}", loop_control: {loop_var: person}}',
    'roles/people/tasks/person.yml': `
- {${write('{{ item | basename }}', "{{ lookup('file', item) }}")}, with_fileglob: ["keys/{{ person }}*"]}
- ${write('note-{{ person }}', "{{ lookup('file', 'notes/' ~ person) }}")}
- copy: {src: "photos/{{ person }}", dest: "/etc/photo-{{ person }}.txt"}
- {template: {src: "{{ item }}", dest: "/etc/rc-{{ person }}.txt"}, with_first_found: ["{{ person }}.j2", default.j2]}`,
    'roles/people/templates/default.j2': 'default rc',
    'templates/bob.j2': 'rc of {{ person }}',
    ...Object.fromEntries(
      ['keys', 'notes', 'photos'].flatMap((kind) =>
        ['ann', 'bob'].map((name) => [`${kind}/${name}`, `${kind} ${name}`]),
      ),
    ),
  });
  const text = JSON.stringify(resources('web'));
  for (const part of ['keys ann', 'keys bob', 'notes ann', 'notes bob', 'default rc', 'rc of bob'])
    expect(text).toContain(part);
  for (const part of ['photos ann', 'photos bob']) expect(text).toMatch(new RegExp(`${part}|${btoa(part)}`));
});

test('the import lets the host evaluate changed_when', async () => {
  const resources = await convert(
    {
      'site.yml': `- hosts: web
  become: true
  tasks:
    - {command: make creates=/etc/key, register: a, changed_when: "'made' in a.stdout"}
    - {command: make, register: b, changed_when: b.stdout != ''}
    - {command: make removes=/etc/key, changed_when: true}
    - {command: make, changed_when: true}`,
    },
    false,
  );
  const all = resources('web');
  expect(all.filter(({ params }) => JSON.stringify(params).includes('changedWhen'))).toHaveLength(3);
  expect(all.at(-1)?.kind).toBe('command');
});
