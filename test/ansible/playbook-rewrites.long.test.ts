import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { importProject, judgeFindings } from '@rolecall/ansible/convert';
import { writeFiles } from '../../packages/ansible/src/testing/declared.ts';
import { ensureAnsible } from './install.ts';
import { resourcesIn } from './model.ts';

const CACHE = join(import.meta.dirname, '../../.cache');
let folder: string;

beforeAll(() => void ensureAnsible(), 900_000);
beforeEach(() => {
  // Write inside the repository, so that the generated code can resolve its imports.
  mkdirSync(CACHE, { recursive: true });
  folder = mkdtempSync(join(CACHE, 'rewrites-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

function convert(files: Record<string, string>, isDirect = true) {
  writeFiles(folder, { hosts: 'web ansible_user=deploy\ndb ansible_user=admin\n', ...files });
  const [playbook, inventory, into] = [join(folder, 'site.yml'), join(folder, 'hosts'), join(folder, 'out')];
  const direct = isDirect && { direct: { name: 'shop', args: [], fingerprint: () => 'x' } };
  const result = importProject({ folder, playbook, inventory, into, withModules: true, ...direct });
  return { ...result, reasons: judgeFindings(result.findings, true).reasons.map(({ what }) => what) };
}

const resources = async () => resourcesIn((await import(join(folder, 'out/site.ts'))).default)('web');

test("tasks get the nearest module_defaults, and can use another role's template", async () => {
  const { reasons } = convert({
    'site.yml': `- hosts: web
  become: true
  serial: 1
  vars_files: [missing.yml]
  module_defaults: {ansible.builtin.copy: {mode: "0600", content: outer}}
  roles: [one]
  tasks:
    - copy: {dest: /a}
    - copy: {dest: /b, content: own}
    - {block: [copy: {dest: /c}], module_defaults: {copy: {content: inner}}}
`,
    'roles/one/tasks/main.yml': '- template: {src: ../../two/templates/a.j2, dest: /other.conf}',
    'roles/two/templates/a.j2': 'for {{ inventory_hostname }}',
  });
  expect(reasons).toEqual([]);
  expect((await resources()).map(({ params }) => [params.content, params.mode === 0o600])).toEqual([
    ['for web', false],
    ['outer', true],
    ['own', true],
    ['inner', false],
  ]);
});

test('refuses defaults that differ for a shared role, and a delegate with another user', () => {
  const { reasons } = convert({
    'site.yml': `- {hosts: web, roles: [one], module_defaults: {file: {mode: "0700"}}}
- {hosts: db, roles: [one], tasks: [{command: whoami, delegate_to: web}]}`,
    'roles/one/tasks/main.yml': '- file: {path: /a, state: directory}',
  });
  expect(reasons).toEqual(['`module_defaults`', expect.stringContaining('a different ansible_user')]);
});

test('hosts resolve a home from include_vars, check a planned host name, and fail for a missing handler', async () => {
  convert({
    'config.yml': 'base: "~"',
    'files/web': 'own',
    'site.yml': `- hosts: web
  tasks:
    - {include_vars: "{{ item }}", loop: [config.yml]}
    - {name: Home, file: {path: "{{ base }}/a", state: absent}}
    - {name: Rename, hostname: {name: shop}, notify: missing}
    - copy: {src: "{{ ansible_hostname }}", dest: /a}
`,
  });
  const all = await resources();
  const task = (name: string) => all.find(({ key }) => key.endsWith(name))?.params.task;
  expect(task('Home').calls).toMatchObject([{ args: { path: '~/a' }, user: 'deploy' }]);
  expect(task('ansible_hostname is as planned').calls).toMatchObject([{ variables: { ansible_hostname: 'web' } }]);
  expect(task('Rename').failedWhen).toEqual([expect.stringContaining('is changed')]);
});

test('the import turns an inline password lookup into a secret', async () => {
  const site = `- {hosts: web, become: true, tasks: [copy: {dest: /a, mode: "600", content: "is {{ lookup('password', 'stored') }}"}]}`;
  const { secrets } = convert({ 'site.yml': site, stored: 'opensesame\n' }, false);
  expect(secrets).toMatchObject([{ value: 'opensesame' }]);
  expect((await resources())[0]?.params.content).toContain(secrets[0]?.name);
  expect(readFileSync(join(folder, 'out/plays/tasks-on-web/play.ts'), 'utf8')).not.toContain('opensesame');
});

const play = (...tasks: string[]) => ({ 'site.yml': `- hosts: all\n  become: true\n  tasks: [${tasks.join(', ')}]` });
const write = (code: string, more = '') => `{copy: {dest: /a, mode: "600", content: "{{ ${code} }}"}, ${more}}`;
const SLURP = '{slurp: {src: /etc/key}, register: key}';

test.each([
  ['`pipe` lookup', [write("lookup('pipe', 'true', errors='ignore')")]],
  ['`packages` is set', ['package_facts: {}', write("hostvars.db.ansible_facts.packages | default('')")]],
  ['have localhost', [write("hostvars.localhost.release | default('')")]],
  ['have localhost', [write("ansible_fqdn ~ hostvars.localhost.release | default('')")]],
  ['`key` is set', [SLURP, write('hostvars.db.key.content', 'no_log: true')]],
  ['`key` is set', ['shell: date > /etc/key', SLURP, write('hostvars.db.key.content')]],
  ['`playbook_dir`', [write("'/backup' ~ playbook_dir ~ '/a'")]],
])('the plan fails with "%s" (%#)', async (message, tasks) => {
  convert(play(...tasks));
  await expect(resources()).rejects.toThrow(message);
});

test('refuses a local request, parts of a project path, and variables that are loaded once', () => {
  const tasks = [
    '{uri: {url: "http://127.0.0.1:1/"}, delegate_to: localhost, register: page, run_once: true}',
    write('conf | dirname | basename', 'vars: {conf: "{{ playbook_dir }}/conf"}'),
    '{run_once: true, block: [include_vars: own.yml]}',
  ];
  const reasons = convert({ ...play(...tasks), 'own.yml': 'a: 1' }).reasons.join('\n');
  for (const text of ['-e rolecall_local_requests', 'conf holds a path', '`run_once`']) expect(reasons).toContain(text);
});

test('hosts wait for the check of a shared file, and the environment stays secret', () => {
  process.env.SHOP_URL = 'postgres://shop';
  const { secrets, reasons } = convert(play(SLURP, write("hostvars.db.key.content ~ lookup('env', 'SHOP_URL')")));
  expect([reasons, secrets]).toMatchObject([[], [{ value: 'postgres://shop' }]]);
  expect(readFileSync(join(folder, 'out/plays/shop-tasks-on-all/play.ts'), 'utf8')).toMatch(
    /is as planned.*t\.delegate.*SHOP_URL/s,
  );
});

test('warns about facts that Ansible would gather again after a change', () => {
  const { findings } = convert({
    'site.yml': `- {hosts: web, tasks: [command: "mkswap {{ ansible_swaptotal_mb }}"]}
- hosts: web
  vars: {device: wg0}
  tasks:
    - {command: "echo {{ ansible_os_family }}", when: ansible_docker0 is defined}
    - command: "echo {{ ansible_facts[device].mtu }}"`,
  });
  const warnings = judgeFindings(findings, false).warnings.map(({ what }) => what.split(' has its value from')[0]);
  expect(warnings).toEqual(['ansible_docker0', 'ansible_facts']);
});

test('an imported site keeps the lists of a lookup', async () => {
  const task = `copy: {dest: /a, content: "{{ query('list', [1, 2]) | length }}"}`;
  convert({ 'site.yml': `- {hosts: web, become: true, tasks: [${task}]}` }, false);
  expect((await resources())[0]?.params.content).toBe('1');
});

test('an imported site does not ignore a lookup that it cannot run', async () => {
  const task = `copy: {dest: /a, content: "{{ lookup('pipe', 'true', errors='ignore') }}"}`;
  convert({ 'site.yml': `- {hosts: web, become: true, tasks: [${task}]}` }, false);
  await expect(resources()).rejects.toThrow('the `pipe` lookup is not available');
});

test('a debug task is kept if its variable is defined nowhere, and otherwise skipped with a warning', async () => {
  const { findings } = convert({
    'site.yml': `- hosts: web
  vars: {app: {}}
  tasks:
    - {name: Missing, debug: {msg: "{{ release }}"}}
    - {name: Member, debug: {msg: "{{ app.port }}"}}
`,
  });
  expect(judgeFindings(findings, false).warnings).toMatchObject([
    { at: 'site.yml:5', what: expect.stringContaining('`debug` is skipped') },
  ]);
  await expect(resources()).rejects.toThrow("Missing would fail: 'release' is undefined");
});

test('refuses a command that leaves a program in the background', () => {
  const tasks = ['nohup app >log 2>&1 &', 'a &&\nb 2>&1', 'a &\nwait'].map((shell) => ({ shell }));
  const { reasons } = convert({
    'site.yml': `- hosts: web\n  tasks:\n${tasks.map((task) => `    - ${JSON.stringify(task)}\n`).join('')}`,
  });
  expect(reasons).toEqual([expect.stringContaining('in the background')]);
});

test.each([
  ['-m', true],
  ['-dm', false],
])('after setfacl %s, a directory is a resource: %s', async (flags, isResource) => {
  const tasks = `[{command: "setfacl ${flags} u:app:rwx /srv"}, {file: {path: /srv/a, state: directory}}]`;
  expect(convert({ 'site.yml': `- {hosts: web, become: true, tasks: ${tasks}}` }).reasons).toEqual([]);
  expect((await resources()).some(({ kind }) => kind === 'directory')).toBe(isResource);
});
