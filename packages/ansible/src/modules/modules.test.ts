import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { declaredBy, writeFiles } from '../testing/declared.ts';

const CACHE = join(import.meta.dirname, '../../../../.cache');
let dir: string;
// Write inside the repository, so that the generated code can resolve its imports.
beforeAll(() => {
  mkdirSync(CACHE, { recursive: true });
  dir = mkdtempSync(join(CACHE, 'modules-'));
});
afterAll(() => rmSync(dir, { recursive: true, force: true }));

const OPTIONS = {
  withModules: true,
  pack: (names: readonly string[]) => Object.fromEntries(names.map((module) => [module, { module, code: '' }])),
};

let count = 0;
function resourcesOf(tasks: string, vars = {}, files = {}) {
  const name = `role${count++}`;
  const handlers = '[{ name: restart, command: restart }]';
  writeFiles(join(dir, name), { 'tasks/main.yml': `[${tasks}]`, 'handlers/main.yml': handlers, ...files });
  return declaredBy(join(dir, name), name, join(dir, `${name}-converted`), vars, {}, OPTIONS);
}

const line = (parameters: string) => `{ lineinfile: { path: /srv/a, ${parameters} } }`;
const STARTED = '{ service: { name: app, state: started } }';
const REMOVED = '{ file: { path: /srv/work, state: absent } }';

test.each([
  ['{ wait_for: { port: 1 } }, { command: a }, { wait_for: { port: 1 } }', ['wait', 'a', 'wait']],
  [`${STARTED}, { command: a }, ${STARTED}`, ['service', 'a', 'systemctl start app']],
  [`${STARTED}, ${REMOVED}, ${STARTED}`, ['service', 'absent']],
  [`{ service: { name: app, enabled: true } }, ${REMOVED}, ${STARTED}`, ['service', 'absent', 'systemctl start app']],
  [`${REMOVED}, { command: a }, ${REMOVED}`, ['absent', 'a', 'rm -rf --one-file-system -- /srv/work']],
])('a repeated task keeps its position: %s', async (tasks, steps) => {
  expect((await resourcesOf(tasks)).map(({ kind, params }) => params.argv?.join(' ') ?? kind)).toEqual(steps);
});

test('several tasks add to the groups of a user', async () => {
  const first = '{ user: { name: app, groups: sudo, append: true, create_home: false } }';
  const [user] = await resourcesOf(
    `${first}, { user: { name: app } }, { user: { name: app, groups: docker, append: y } }`,
  );
  expect(user?.params).toMatchObject({ groups: ['sudo', 'docker'], append: true, createHome: false });
});

test.each([
  ['{ file: { path: /srv/a, state: directory, mode: "o=" } }', 'ansible.module'],
  ['{ file: { path: /srv/a, state: directory, recurse: true, mode: "u=rwX,go=rX" } }', 'ansible.module'],
  ['{ file: { path: /srv/a, state: directory, mode: "u=rwX,go=rX" } }', 'directory'],
  ['{ file: { path: /srv/a, owner: app, recurse: true } }', 'ansible.module'],
  ['{ user: { name: app, password_lock: true } }', 'ansible.module'],
  ['{ user: { name: app, password: x, update_password: on_create } }', 'ansible.module'],
  ['{ apt: { name: a, state: latest, default_release: b } }', 'ansible.module'],
  ['{ apt_repository: { repo: deb http://localhost/ a main, state: absent } }', 'ansible.module'],
  ['{ authorized_key: { user: app, key: "https://localhost/app.keys" } }', 'ansible.module'],
  ['{ command: a, args: { creates: $HOME/a } }', 'ansible.task'],
  ['{ apt: { name: "a>=7" } }', 'ansible.module'],
  ['{ get_url: { url: "http://localhost/a", dest: /srv/a, force: "{{ true }}" } }', 'ansible.module'],
  ['{ copy: { dest: /srv/a, content: a, mode: u=rwx } }', 'ansible.task'],
  ['{ copy: { src: /srv/a, dest: /srv/b, remote_src: true, validate: "check %s" } }', 'ansible.task'],
  ['{ command: a, args: { chdir: /srv/a/ } }', 'command'],
  ['{ command: a, args: { chdir: $HOME/a } }', 'ansible.task'],
  ['{ lineinfile: { path: /etc/resolv.conf, line: a } }', 'ansible.task'],
  ['{ file: { path: /home/$USER/a, state: directory } }', 'ansible.task'],
  ['{ lineinfile: { path: /srv/a, line: "a\\nb" } }', 'ansible.task'],
  [`${line('regexp: "^#?Port", state: absent')}, ${line('regexp: ^Port, line: Port 22')}`, 'ansible.task'],
  [`${line('regexp: ^Port, line: Port 22')}, ${line('regexp: ^User, line: User a')}`, 'file'],
  ['{ lineinfile: { path: /srv/a, regexp: "^{{ item }}", line: "{{ item }} 1" }, loop: [a, ab] }', 'ansible.task'],
  ['{ command: a, ignore_errors: true, notify: restart }', 'ansible.task'],
  ['{ notify: restart, block: [{ command: a, register: r, changed_when: r.stdout }] }', 'ansible.task'],
  ['{ command: a, register: r, until: r.rc == 0, failed_when: false }', 'ansible.task'],
])('%s becomes %s', async (task, kind) => {
  expect((await resourcesOf(task))[0]?.kind).toBe(kind);
});

test.each([
  [`{ command: a, when: "app.env != 'live'" }`, 'undefined'],
  ['{ copy: { dest: /srv/a, content: a, mode: "{{ app.mode }}" } }', '`mode` of "copy /srv/a" reads an attribute'],
  ['{ command: "a {{ app.env }}" }', 'undefined'],
  [`{ command: a, when: "item.env != 'live'", loop: [{ name: a }] }`, 'undefined'],
  ['{ command: "a {{ missing | list }}" }', 'missing is undefined'],
  ['{ service: { name: a, enabled: ture } }', '`enabled` of "service a" is not a valid boolean'],
  ['{ copy: { dest: /srv/a, content: a, mode: "{{ app.partial }}" } }', "depends on the file's current mode"],
  [`{ command: "a {{ lookup('file', 'key') }}" }`, 'encrypted with ansible-vault'],
  [`{ command: "a {{ app | to_json(ensure_ascii=false) }}" }`, 'argument ensure_ascii of to_json'],
  [`{ command: a, when: "'no' is truthy(true)" }`, 'not converted: tasks/main.yml:1: command: argument 1 of truthy'],
])('the plan rejects %s', async (task, message) => {
  const files = { 'files/key': '$ANSIBLE_VAULT;1.1;AES256\n00\n' };
  await expect(resourcesOf(task, { app: { partial: 'o=' } }, files)).rejects.toThrow(message);
});

test.each([
  ["{'a': [1]} | combine({'a': [2]}, list_merge='append') | to_json", '{"a": [1, 2]}'],
  ["[{'a': 1}, {'b': 2}] | combine | join", 'ab'],
  ["'Abc' | regex_replace('(?i)a', 'x')", 'xbc'],
  ["'Abc' | regex_replace('a', 'x', true)", 'xbc'],
  ["{'q': 'a b/'} | urlencode", 'q=a+b%2F'],
  ['5 | round', '5'],
  ["query('subelements', [{'a': [1]}, {'skipped': true}], 'a') | length", '1'],
  ["5 | round(0, 'ceil')", '5.0'],
  ['5.2 | round', '5.0'],
  ["'[1.0, 1]' | from_json | to_json", '[1.0, 1]'],
  ["[{'k': 'b'}, {'k': 'A'}, {'k': 'a'}] | groupby('k') | map('first') | join", 'Ab'],
  ["[{'k': 'A'}, {'k': 'a'}] | groupby('k') | first | last | length", '2'],
  ["lookup('file', 'b', rstrip=false) is match('b$')", 'True'],
  ["'a$b' | regex_replace('[$]b$', '')", 'a'],
  ["query('nested', [[1, 2]], ['a']) | to_json", '[[1, 2, "a"]]'],
  ["'a/b/' | normpath", 'a/b'],
  ["'0x1F' | int(0, 0)", '31'],
  ["'aaa' | replace('a', 'b', count=1)", 'baa'],
  ["'a,b,c' | split(sep=',', maxsplit=1) | last", 'b,c'],
  ["lookup('template', 'a.j2', template_vars={'who': 'inner'})", 'inner'],
  ["lookup('file', 'a', rstrip=false)", 'a '],
  ["lookup('first_found', files=['b.yml', 'a.yml'], paths=['vars/x', 'vars/y'])", 'x/a.yml'],
])('%s is %s', async (expression, text) => {
  const files = {
    'templates/a.j2': '{{ who }}',
    'files/a': 'a ',
    'files/b': 'b\n',
    'vars/x/a.yml': 'a: 1',
    'vars/y/b.yml': 'a: 2',
  };
  const content = JSON.stringify(`= {{ ${expression} }}`);
  const [file] = await resourcesOf(`{ copy: { dest: /srv/a, content: ${content} } }`, { who: 'outer' }, files);
  expect(file?.params.content).toBe(`= ${text}`);
});

test.each([
  ['/opt', '/opt/a'],
  ['/etc/nginx/conf.d', '/etc/nginx/conf.d/a'],
  ['/opt/b', '/opt/b'],
])('a copy to %s writes %s', async (dest, path) => {
  expect((await resourcesOf(`{ copy: { src: a, dest: ${dest} } }`, {}, { 'files/a': 'a' }))[0]?.key).toBe(path);
});

const passes = ([program, ...args]: readonly string[] = ['true']) => spawnSync(String(program), args).status === 0;

test('get_url sets the mode of the file, not of the directory that it is downloaded to', async () => {
  const list = await resourcesOf(`{ get_url: { url: "http://localhost/a?b", dest: "${dir}", mode: "0644" } }`);
  expect(list.filter(({ onlyIf }) => passes(onlyIf)).map(({ key }) => key)).toEqual([
    `download ${dir}`,
    `owner and mode of ${dir}/a`,
  ]);
});

test('get_url keeps the mode of a file that it replaces', async () => {
  const [source, dest] = [join(dir, 'new-key'), join(dir, 'key')];
  writeFileSync(source, 'new');
  writeFileSync(dest, 'old', { mode: 0o600 });
  const [download] = await resourcesOf(`{ get_url: { url: "file://${source}", dest: "${dest}" } }`);
  expect(passes(download?.params.argv)).toBe(true);
  expect([readFileSync(dest, 'utf8'), statSync(dest).mode & 0o777]).toEqual(['new', 0o600]);
});

test.each([
  ['.', false],
  ['missing', true],
])("Ansible's unarchive only sets the owner of extracted files, and obeys `creates: %s`", async (name, runs) => {
  const given = `src: /a.tgz, dest: /usr/local, remote_src: true, owner: app, creates: "${join(dir, name)}"`;
  const list = await resourcesOf(`{ unarchive: { ${given} } }`);
  expect(list.map(({ kind, onlyIf }) => [kind, passes(onlyIf)])).toEqual([['ansible.module', runs]]);
});

test.each([
  ['{ sysctl: { name: net.ipv4.ip_forward, value: yes } }', 'net.ipv4.ip_forward=1'],
  ['{ debconf: { name: a, question: a/b, vtype: boolean, value: true } }', 'a a/b boolean true'],
])('%s writes the boolean as its program expects it', async (task, text) => {
  expect((await resourcesOf(task)).at(-1)?.params.argv).toContain(text);
});

test.each([
  ['isdir', '.', false, false],
  ['isdir', '.', true, true],
  ['exists', 'missing', false, true],
])('%s of a link to %s with follow: %s', async (member, target, follow, expected) => {
  const link = join(dir, `link${count}`);
  symlinkSync(target, link);
  const stat = `{ stat: { path: "${link}", follow: ${follow} }, register: s }`;
  const [command] = await resourcesOf(`${stat}, { command: a, when: s.stat.${member} }`);
  expect(passes(command?.onlyIf)).toBe(expected);
});

test('sysctl links sysctl.conf where the boot would not read it, without notifying handlers', async () => {
  const list = await resourcesOf('{ sysctl: { name: vm.swappiness, value: 1 }, notify: restart }');
  expect(list.at(-1)?.params.runOn).toEqual(['file:/etc/sysctl.conf', 'command:set vm.swappiness']);
  const etc = join(dir, 'etc');
  writeFiles(etc, { 'sysctl.conf': 'vm.swappiness=1', 'sysctl.d/99-sysctl.conf': '# Not a link' });
  const run = (argv: string[]) =>
    spawnSync(
      'env',
      argv.map((arg) => arg.replace(/^\/etc/, etc)),
    ).status;
  const { argv, unless } = list[1]?.params ?? {};
  expect([run(unless), run(argv), run(unless)]).toEqual([1, 0, 0]);
});

test('sysctl adds no link for a file in sysctl.d', async () => {
  const list = await resourcesOf('{ sysctl: { name: vm.swappiness, value: 1, sysctl_file: /etc/sysctl.d/a.conf } }');
  expect(list.map(({ key }) => key)).toEqual(['/etc/sysctl.d/a.conf', 'set vm.swappiness']);
});
