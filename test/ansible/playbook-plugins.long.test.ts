import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { answerCalls, importProject, judgeFindings } from '@rolecall/ansible/convert';
import { collectTaskErrors } from '../../packages/ansible/src/task-errors.ts';
import { writeFiles } from '../../packages/ansible/src/testing/declared.ts';
import { ensureAnsible, CACHE as INSTALLED, installAnsible, installCollections, once, run } from './install.ts';
import { type Resource, resourcesIn } from './model.ts';
import { ModelHost } from './model-host.ts';

const CACHE = join(import.meta.dirname, '../../.cache');
const HOOKS = pathToFileURL(join(import.meta.dirname, '../../packages/compiler/src/test-hooks.ts')).href;
const OS = { id: 'debian', name: 'Debian', version: '12', codename: 'bookworm', architecture: 'x64', machineId: '1' };
let [root, folder] = ['', ''];

beforeAll(() => {
  ensureAnsible();
  const target = join(INSTALLED, 'jmespath');
  const install = () => run(join(installAnsible('2.19'), 'pip'), 'install', '--target', target, 'jmespath');
  process.env.PYTHONPATH = once(target, install);
}, 900_000);
beforeEach(() => {
  // Write inside the repository, so that the generated code can resolve its imports.
  mkdirSync(CACHE, { recursive: true });
  root = mkdtempSync(join(CACHE, 'plugins-'));
  folder = join(root, 'project');
});
afterEach(() => rmSync(root, { recursive: true }));

const lookup = (body: string) => `import os, random, socket, subprocess
from ansible.plugins.lookup import LookupBase
class LookupModule(LookupBase):
    def run(self, terms, variables=None, **named):
        ${body}
`;

const FILTERS = `class FilterModule:
    def filters(self):
        return {
            'wrap': lambda value, left='<', right='>': left + str(value) + right,
            'half': lambda value: value / 2,
            'braces': lambda value: '{' + '{ ' + value + ' }}',
        }
`;

function convert(files: Record<string, string>) {
  writeFiles(folder, { hosts: 'web ansible_user=root\n', 'roles/own/filter_plugins/own.py': FILTERS, ...files });
  const [playbook, inventory, into] = [join(folder, 'site.yml'), join(folder, 'hosts'), join(root, 'out')];
  const direct = { name: 'shop', args: [], fingerprint: () => 'x' };
  const result = importProject({ folder, playbook, inventory, into, withModules: true, direct });
  expect(judgeFindings(result.findings, false).reasons).toEqual([]);
  return result;
}

async function plan(files: Record<string, string>) {
  const { plugins } = convert(files);
  const site = join(root, 'out/site.ts');
  const host = { name: 'web', address: '10.0.0.1', facts: { os: OS, hostname: 'web' } };
  if (plugins !== undefined) answerCalls(site, plugins, [host], HOOKS);
  const resourcesOf = resourcesIn((await import(site)).default);
  let resources: readonly Resource[] = [];
  const errors = collectTaskErrors(() => {
    resources = resourcesOf('web');
  });
  // A task whose argument has failed then fails for lack of it.
  const messages = errors.map((error) => (error as Error).message).filter((text) => !text.includes('`content` of'));
  return { resources, errors: messages };
}

test('filters and lookups that only Ansible has give the same values as in Ansible', async () => {
  const expressions = [
    "users | community.general.json_query('[?admin].name') | join(',')",
    "users | map(attribute='name') | map('wrap', right=']') | join",
    '(4 | half) ~ (3 | half)',
    "wrapped | wrap('(')",
    "'name' | braces",
    'stored',
    "lookup('ini', 'port', section='db', file='app.ini')",
    "lookup('csvfile', 'bob', file=playbook_dir ~ '/people.csv', delimiter=',')",
    "lookup('greet', 'ann')",
    "lookup('ini', 'port', file='missing.ini', errors='ignore') is none",
    "query('greet') | length",
  ];
  const copy = (content: string, name: string) => `{content: "=${content}", dest: "${root}/${name}"}`;
  mkdirSync(folder);
  symlinkSync(installCollections(), join(folder, 'collections'));
  const { resources, errors } = await plan({
    'site.yml': `- hosts: web
  gather_facts: false
  vars: {users: [{name: ann, admin: true}, {name: bob, admin: false}], wrapped: "{{ 1 | wrap }}", greeting: hello}
  roles: [own]`,
    'roles/own/tasks/main.yml': `- set_fact: {stored: "{{ 'greeting' | braces }}"}
${expressions.map((expression, i) => `- copy: ${copy(`{{ ${expression} }}`, `value-${i}`)}`).join('\n')}
- copy: ${copy('{{ item | wrap }}', 'item-{{ item }}')}
  loop: "{{ range(30) | list }}"
  when: item | half > 13
- template: {src: a.j2, dest: ${root}/template}`,
    'roles/own/templates/a.j2':
      "{% for user in users %}{{ user.name | wrap }}{% endfor %} {{ lookup('greet', 'bob') }}\n",
    'roles/own/files/app.ini': '[db]\nport = 5432\n',
    'people.csv': 'ann,1\nbob,2\n',
    'lookup_plugins/greet.py': lookup(
      "return [variables.get('greeting') + ' ' + self._templar.template(term) for term in terms]",
    ),
  });
  expect(errors).toEqual([]);
  const args = ['-i', 'hosts', '-c', 'local', '-e', 'ansible_python_interpreter={{ansible_playbook_python}}'];
  execFileSync('ansible-playbook', [...args, 'site.yml'], { cwd: folder, env: { ...process.env, LC_ALL: 'C.UTF-8' } });
  const files = resources.filter(({ kind }) => kind === 'file');
  expect(files).toHaveLength(expressions.length + 3);
  expect(resources.at(-1)?.params.task.calls[0].file.$text).toBe(readFileSync(join(root, 'template'), 'utf8'));
  expect(files.map(({ params }) => params.content)).toEqual(files.map(({ key }) => readFileSync(key, 'utf8')));
});

test('a host task replays the filters whose input the plan knows, including facts', async () => {
  const { resources, errors } = await plan({
    'site.yml': '- {hosts: web, roles: [own], vars: {names: [a, b]}}',
    'roles/own/tasks/main.yml': `- {command: first, register: first}
- command: second {{ first.rc }} {{ ansible_hostname | wrap }} {{ names | map('wrap') | join }} {{ 'x' | braces | length }}
  when: first.rc < 4 | half`,
  });
  expect(errors).toEqual([]);
  expect(JSON.stringify(await new ModelHost().apply(resources))).toMatch(/second \d <web> <a><b> 7/);
});

test('refuses side effects, secrets, random results and inputs that only the host has', async () => {
  const trace = join(root, 'trace');
  writeFileSync(join(root, 'outside.ini'), '[global]\nkey = hidden\n');
  const cases = {
    [`lookup('pipe', 'touch ${trace}', errors='ignore')`]: 'the `pipe` lookup: it starts a process',
    [`lookup('lines', 'touch ${trace}')`]: 'the `lines` lookup: it starts a process',
    "lookup('starts')": 'it starts a process',
    "lookup('writes')": 'it changes files',
    "lookup('listens')": 'it uses the network',
    [`lookup('ini', 'key', file='${root}/outside.ini')`]: 'outside the project',
    "lookup('random_choice', 'a', 'b')": 'its result is random',
    "lookup('reads')": 'reads `nowhere`',
    "'a' | half": 'the `half` filter failed: unsupported operand',
    "'a' | misspelled": 'Ansible does not have it',
    'first.stdout | wrap': 'its input is only known on the host',
    "lookup('password', 'password.txt') | wrap": 'secret',
  };
  const tasks = Object.keys(cases).map((expression, i) => `- copy: {content: "{{ ${expression} }}", dest: /${i}}`);
  const { errors } = await plan({
    'site.yml': '- {hosts: web, roles: [own]}',
    'roles/own/tasks/main.yml': `- {command: first, register: first}
${tasks.join('\n')}
- {command: last, register: last, failed_when: last.rc | half > 1}`,
    'roles/own/lookup_plugins/starts.py': lookup(
      `try: subprocess.run(['touch', '${trace}'])\n        finally: return ['ignored']`,
    ),
    'roles/own/lookup_plugins/writes.py': lookup(`return [open('${trace}', 'w').name]`),
    'roles/own/lookup_plugins/listens.py': lookup("return [socket.socket().bind(('127.0.0.1', 0))]"),
    'roles/own/lookup_plugins/reads.py': lookup("return [variables.get('nowhere')]"),
  });
  expect(errors).toEqual(
    [...Object.values(cases), 'only known on the host'].map((text) => expect.stringContaining(text)),
  );
  expect(existsSync(trace)).toBe(false);
});

test.each(['1 | to_json', "[1] | map('to_json') | join"])('refuses %s if a role replaces that filter', (expression) => {
  const files = (used: string) => ({
    'site.yml': `- {hosts: web, roles: [own], tasks: [{copy: {content: "{{ ${used} }}", dest: /a}}]}`,
    'roles/own/tasks/main.yml': '[]',
    'roles/own/filter_plugins/own.py': FILTERS.replace("'half'", "'to_json'"),
  });
  expect(() => convert(files(expression))).toThrow('the filter to_json has the name of a built-in one');
  rmSync(join(root, 'out'), { recursive: true });
  expect(convert(files('1 | ansible.builtin.to_json')).plugins).toBeUndefined();
});

test('Ansible is not asked if a playbook only has filters and lookups that we have', () => {
  const task = `{shell: "echo {{ lookup('vars', 'name') | upper }} | sort"}`;
  expect(convert({ 'site.yml': `- {hosts: web, vars: {name: a}, tasks: [${task}]}` }).plugins).toBeUndefined();
});
