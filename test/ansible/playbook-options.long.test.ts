import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { importProject } from '@rolecall/ansible/convert';
import { writeFiles } from '../../packages/ansible/src/testing/declared.ts';
import { ensureAnsible } from './install.ts';
import { resourcesIn } from './model.ts';

const BIN = join(import.meta.dirname, '../../packages/controller/bin/controller.js');
/** Inside the repository, so that this process can import the sites. */
const PARENT = join(import.meta.dirname, '../../.cache');

let folder: string;
beforeAll(ensureAnsible);
beforeEach(() => {
  mkdirSync(PARENT, { recursive: true });
  folder = mkdtempSync(join(PARENT, 'playbook-'));
  writeFiles(folder, { hosts: 'web-1\nweb-2\n' });
});
afterEach(() => rmSync(folder, { recursive: true }));

const inFolder = () =>
  ({ cwd: folder, encoding: 'utf8', env: { ...process.env, LC_ALL: 'C.UTF-8', ROLECALL_DATA: 'state' } }) as const;
const controller = (...args: string[]) => spawnSync(process.execPath, [BIN, ...args], inFolder());
const task = (name: string, tags = '') => `{name: ran_${name}, command: "echo ran_${name}", tags: [${tags}]}`;

const TAGGED = {
  'site.yml': `- hosts: web-1
  gather_facts: false
  roles: [{role: one, tags: a}, two]
  tasks:
    - ${task('plain')}
    - ${task('always', 'always')}
    - ${task('never', 'never, b')}
    - {block: [${task('block')}, ${task('both', 'b')}], tags: a}
    - {include_tasks: included.yml, tags: a}
    - {include_tasks: {file: applied.yml, apply: {tags: b}}, tags: always}
    - {import_tasks: imported.yml, tags: b}
    - {import_role: {name: three}, tags: b}
- hosts: web-1
  gather_facts: false
  tags: b
  tasks: [${task('play')}]
`,
  'included.yml': `- ${task('included')}\n- ${task('included_a', 'a')}\n`,
  'applied.yml': `- ${task('applied')}\n`,
  'imported.yml': `- ${task('imported')}\n`,
  ...Object.fromEntries(
    ['one', 'two', 'three', 'common'].map((name) => [`roles/${name}/tasks/main.yml`, `- ${task(name)}\n`]),
  ),
  'roles/one/meta/main.yml': 'dependencies: [common]\n',
  'roles/two/meta/main.yml': 'dependencies: [common]\n',
};

test.each(['-t a', '-t b --skip-tags a', '-t untagged --skip-tags always'])(
  '%s selects the same tasks as in Ansible',
  async (options) => {
    writeFiles(folder, TAGGED);
    const args = ['-i', join(folder, 'hosts'), ...options.split(' ')];
    const output = execFileSync(
      'ansible-playbook',
      ['site.yml', '-c', 'local', '-e', 'ansible_python_interpreter={{ansible_playbook_python}}', ...args],
      inFolder(),
    );
    const [into, direct] = [join(folder, 'out'), { name: 'test', args, fingerprint: String }];
    const { findings } = importProject({ folder, playbook: join(folder, 'site.yml'), into, direct, withModules: true });
    expect(findings.left).toEqual([]);
    const resources = resourcesIn((await import(join(into, 'site.ts'))).default)('web-1');
    expect(resources.flatMap(({ key }) => key.match(/ran_\w+/) ?? [])).toEqual(output.match(/ran_\w+/g));
  },
);

const UNDEFINED = `    - copy: {dest: /etc/a, content: "{{ first }}"}
    - copy: {dest: /etc/b, content: "{{ second }}"}
`;

test('a refusal lists every reason, and a command with the same options', () => {
  writeFiles(folder, {
    'site.yml': `- hosts: all\n  serial: 1\n  tasks:\n    - fetch: {src: /a, dest: b}\n${UNDEFINED}`,
  });
  const { status, stderr } = controller('plan', 'site.yml', '-i', 'hosts', '-e', 'a=1 b=2', '-l', 'web*');
  for (const reason of [/:2: `serial`/, /:4: .*fetch/, /:5: .*first/, /:6: .*second/]) expect(stderr).toMatch(reason);
  expect(stderr).toContain("\n  controller ansible-playbook site.yml -i hosts -e 'a=1 b=2' --limit 'web*' --check\n");
  expect(status).toBe(1);
});

test('a limit that matches no host is an error', () => {
  writeFiles(folder, { 'site.yml': `- hosts: all\n  tasks: [${task('a')}]\n` });
  const result = controller('apply', 'site.yml', '-i', 'hosts', '-l', 'db');
  expect(result).toMatchObject({ status: 1, stderr: expect.stringContaining('no hosts to target') });
});

test('the import fails for an inventory that it cannot read', () => {
  writeFiles(folder, { 'site.yml': '- hosts: web\n', 'bad.yml': 'web:\n  hosts:\n\th1:\n' });
  const result = controller('import', 'ansible', '.', '-i', 'bad.yml');
  expect(result).toMatchObject({ status: 1, stderr: expect.stringContaining('bad.yml') });
  expect(existsSync(join(folder, 'rolecall'))).toBe(false);
});

test('the import lists the tasks that would fail a plan, and tags the play of a role', () => {
  const plays = `- hosts: all\n  tasks:\n${UNDEFINED}- hosts: all\n  roles: [three]\n- hosts: all\n  roles: [one, two]\n`;
  writeFiles(folder, { ...TAGGED, 'site.yml': plays });
  const errors = /site.yml:3.*first.*\n.*site.yml:4.*second/;
  expect(controller('import', 'ansible', '.', '-i', 'hosts').stdout).toMatch(errors);
  expect(readFileSync(join(folder, 'rolecall/IMPORT.md'), 'utf8')).toMatch(errors);
  expect(readFileSync(join(folder, 'rolecall/site.ts'), 'utf8').match(/tags: \[.*?\]/g)).toEqual(["tags: ['three']"]);
});

test('validate mentions --standalone if the selected state has no running controller', () => {
  expect(controller('validate')).toMatchObject({ status: 1, stderr: expect.stringContaining('--standalone') });
});
