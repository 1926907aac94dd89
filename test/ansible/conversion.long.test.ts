import { execFileSync, spawnSync } from 'node:child_process';
import { appendFileSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { importProject } from '@rolecall/ansible/convert';
import { FACTS } from '../../packages/ansible/src/convert/compare-templates.ts';
import { specialVariablesOf } from '../../packages/ansible/src/convert/variable-checks.ts';
import { ansibleFacts } from '../../packages/ansible/src/facts.ts';
import { readInventory } from '../../packages/ansible/src/inventory/read-inventory.ts';
import { writeProject } from './differential.ts';
import { installAnsible } from './install.ts';
import { resourcesIn } from './model.ts';

const CACHE = join(import.meta.dirname, '../../.cache');
const path = process.env.PATH;
let folder: string;

beforeEach(() => {
  // Write inside the repository, so that the generated code can resolve its imports.
  mkdirSync(CACHE, { recursive: true });
  folder = mkdtempSync(join(CACHE, 'conversion-'));
  writeProject(folder, {
    'ansible.cfg': '[defaults]\ninventory = hosts\n',
    hosts: 'web1\nweb2\n',
    password: 'example',
  });
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));
afterAll(() => {
  process.env.PATH = path;
});

const run = (program: string, ...args: readonly string[]): string =>
  execFileSync(program, args, {
    cwd: folder,
    env: { ...process.env, LC_ALL: 'C.UTF-8' },
    encoding: 'utf8',
    timeout: 120_000,
  });

function convert(files: Readonly<Record<string, string>>) {
  writeProject(folder, files);
  const [playbook, into] = [join(folder, 'site.yml'), join(folder, 'out')];
  return importProject({ folder, playbook, into, withModules: true, vaultPasswordFile: join(folder, 'password') });
}

const contentsOn = async (host: string) =>
  resourcesIn((await import(join(folder, 'out/site.ts'))).default)(host).flatMap(({ params }) => params.content ?? []);

function checkLookups(): void {
  const { findings } = convert({
    'site.yml':
      '- { hosts: all, tasks: [{ template: { src: a.j2, dest: /a } }, { template: { src: b.j2, dest: /b } }] }',
    'templates/a.j2': `{{ lookup('ansible.builtin.pipe', 'touch ${folder}/ran') }}`,
    'templates/b.j2': `{{ lookup('password', '${folder}/generated') }}`,
  });
  expect(['ran', 'generated'].filter((name) => existsSync(join(folder, name)))).toEqual([]);
  expect(findings.left[0]?.what).toContain('the `pipe` lookup is not available');
}

async function checkVault(): Promise<void> {
  const [vars, defaults, password] = [
    'roles/shop/vars/main/vault.yml',
    'roles/shop/defaults/main.yml',
    '--vault-password-file=password',
  ];
  writeProject(folder, { [vars]: '# hidden-comment\ntoken: hidden-1\npin: 1234', [defaults]: 'user: app\n' });
  run('ansible-vault', 'encrypt', password, vars);
  appendFileSync(join(folder, defaults), run('ansible-vault', 'encrypt_string', password, '--name=key', 'hidden-2'));
  const { findings, secrets } = convert({
    'site.yml': '- { hosts: all, roles: [shop] }',
    'roles/shop/tasks/main.yml': '- copy: { dest: /a, content: "{{ user }} {{ token }} {{ key }}" }',
  });
  expect(findings.left).toEqual([]);
  expect(findings.differences[0]).toMatchObject({ at: vars, what: expect.stringMatching(/^pin .* plain text/) });
  expect(secrets.map(({ value }) => value)).toEqual(['hidden-2', 'hidden-1']);
  expect(spawnSync('grep', ['-r', 'hidden-', join(folder, 'out')]).status).toBe(1);
  expect(await contentsOn('web1')).toEqual([expect.stringMatching(/^app .*ansible\/token.*ansible\/key/)]);
}

async function checkPasswords(): Promise<void> {
  const { findings, secrets } = convert({
    'credentials/web1': 'first\n',
    'credentials/web2': 'second\n',
    'group_vars/all.yml': `own: "{{ lookup('password', 'credentials/' + inventory_hostname) }}"`,
    'templates/a.j2': '{{ own }} {{ shared }}',
    'site.yml': `- hosts: all
  vars:
    shared: "{{ lookup('password', 'credentials/shared length=9') }}"
    expanded: "{{ lookup('password', '$STORE/a') }}"
    database: first
    scoped: "{{ lookup('password', database) }}"
  tasks: [{ set_fact: { database: other } }, { template: { src: a.j2, dest: /a } }]`,
  });
  expect(findings.left).toEqual([]);
  expect(secrets.map(({ value }) => value)).toEqual([expect.stringMatching(/^\w{9}$/), 'first', 'second']);
  expect(await contentsOn('web2')).toEqual([expect.stringMatching(/ansible\/own-2.*ansible\/shared/)]);
}

async function checkProjectFiles(): Promise<void> {
  const { findings } = convert({
    'group_vars/all.yml': '# On a group\na: 1',
    'host_vars/web2/main.yml': 'b: 1 # On a host',
    'more.yml': '# On a file\nc: 1',
    'roles/empty/templates/own.j2': 'own',
    'top.txt': 'top',
    'data/one': 'one',
    'data/two': 'two',
    'data/three': 'three',
    'templates/a.j2': '{{ text }}',
    'roles/empty/tasks/main.yml': `
- { copy: { src: "{{ item }}", dest: /srv/ }, with_fileglob: ["*.conf", "none/*", "{{ role_path }}/files/*"] }
- { template: { src: "{{ item }}", dest: /srv/ }, with_fileglob: ["../templates/*.j2"] }`,
    'site.yml': `# On a play
- hosts: all
  vars:
    d: 1 # On a variable
  vars_files: [more.yml]
  roles:
    - empty # On a role
  tasks:
    - { template: { src: a.j2, dest: /a }, vars: { text: "{{ lookup('file', 'data/one') }}" } }
    - { block: [{ copy: { content: "{{ text }}", dest: /b } }], vars: { text: "{{ lookup('file', 'data/two') }}" } }
    - assert: { that: "lookup('file', 'data/three') == 'three'" }
    - { copy: { src: "{{ item }}", dest: /srv/ }, with_fileglob: ["none/*", "{{ playbook_dir }}/*.conf", "{{ playbook_dir }}/*.txt"] }
    - copy: { content: "{{ lookup('community.general.flattened', ['a', ['b']]) }}", dest: /c }
`,
  });
  expect(findings.left).toEqual([]);
  const code = ['inventory.ts', 'vars/more.ts', 'plays/empty-on-all/play.ts'].map((name) =>
    readFileSync(join(folder, 'out', name)),
  );
  expect(code.join('').match(/(?<=\/\/ On a )\w+/g)).toEqual(['group', 'host', 'file', 'play', 'variable', 'role']);
  expect(await contentsOn('web1')).toEqual(['own', 'one', 'two', 'top', 'a,b']);
}

/** Some facts are only named in the code that gathers them. */
const LIST_NAMES = String.raw`
import inspect, json, re
from ansible import constants
from ansible.module_utils.facts import default_collectors
from ansible.module_utils.facts.hardware import linux
from ansible.module_utils.facts.system import cmdline, platform, user
from ansible.vars import manager
assigned = lambda module, name: re.findall(name + r"\['(\w+)'\] = ", inspect.getsource(module))
facts = [name for c in default_collectors.collectors if c._platform in ("Generic", "Linux") for name in c._fact_ids]
facts += [name for module in (linux, cmdline, platform, user) for name in assigned(module, r"\w_facts")]
print(json.dumps([[*getattr(constants, "INTERNAL_STATIC_VARS", []), *assigned(manager, " variables")], facts]))
`;

async function checkBuiltIns(): Promise<void> {
  const [variables, facts]: [string[], string[]] = JSON.parse(run('python', '-c', LIST_NAMES));
  expect([variables, facts]).toEqual([expect.arrayContaining(['role_path']), expect.arrayContaining(['memory_mb'])]);
  const gathered = ansibleFacts({ name: 'web1', facts: { ...FACTS, kernel: { release: '6.1' } as never } });
  const names = [...variables, ...facts.map((name) => `ansible_${name}`)].filter(
    (name) => !(name in gathered) && specialVariablesOf([`{{ ${name} }}`]).size === 0,
  );
  const missing = names.map((name) => `{% if ${name} is undefined %} ${name}{% endif %}`).join('');
  convert({
    'site.yml': '- { hosts: all, roles: [shop] }',
    'roles/shop/tasks/main.yml': `- copy: { dest: /a, content: "missing:${missing}" }`,
  });
  expect(await contentsOn('web1')).toEqual(['missing:']);
}

describe.each(['2.16', '2.19'])('ansible-core %s', (version) => {
  beforeAll(() => {
    process.env.PATH = `${installAnsible(version)}:${path}`;
  }, 900_000);

  test('the import runs no lookup with side effects', checkLookups);
  test("a role's encrypted variables become secrets", checkVault);
  test('password lookups in plays and in the inventory become secrets', checkPasswords);
  test('a project keeps its comments, and the files that its lookups read', checkProjectFiles);
  test("each of Ansible's built-in variables and facts is defined or reported", checkBuiltIns);

  test('connection settings can use hostvars', () => {
    writeProject(folder, {
      hosts: 'gate ansible_host=gate.invalid\ninner ansible_ssh_common_args="-J {{ hostvars.gate.ansible_host }}"',
    });
    expect(readInventory({ inventories: [join(folder, 'hosts')], limit: 'inner' }).hosts).toMatchObject([
      { settings: { sshArgs: ['-J', 'gate.invalid'] } },
    ]);
  });
});
