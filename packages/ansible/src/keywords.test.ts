import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { importRole } from './convert/import-role.ts';
import { findingsOf } from './convert/report.ts';
import { declaredBy, type Resource, warningsOfRole, writeFiles } from './testing/declared.ts';

const CACHE = join(import.meta.dirname, '../../../.cache');
let dir: string;
// Write inside the repository, so that the generated code can resolve its imports.
beforeAll(() => {
  mkdirSync(CACHE, { recursive: true });
  dir = mkdtempSync(join(CACHE, 'keywords-'));
});
afterAll(() => rmSync(dir, { recursive: true, force: true }));

let count = 0;
function roleWith(tasks: string, files: Readonly<Record<string, string>>): readonly [string, string, string] {
  const name = `role${count++}`;
  writeFiles(join(dir, name), { 'tasks/main.yml': tasks, ...files });
  return [join(dir, name), name, join(dir, `${name}-converted`)];
}

const resourcesOf = (tasks: string, files = {}): Promise<readonly Resource[]> => declaredBy(...roleWith(tasks, files));

function findings(tasks: string, files = {}) {
  const { left, differences } = findingsOf([importRole(...roleWith(tasks, files), { withModules: false })]);
  const lines = (list: typeof left) => list.map(({ at, what }) => `${at}: ${what}`).join('\n');
  return { left: lines(left), differences: lines(differences) };
}

const runCommand = ({ params: { argv } }: Resource) => spawnSync(argv[0], argv.slice(1)).status;

test('include_vars finds files in defaults/', async () => {
  const tasks = `
- include_vars: "{{ item }}"
  with_first_found: [{ files: [Debian.yml], paths: ["{{ role_path }}/defaults"], skip: true }]
- command: install {{ name }}
`;
  const [command] = await resourcesOf(tasks, { 'defaults/main.yml': 'name: any', 'defaults/Debian.yml': 'name: deb' });
  expect(command?.params.argv).toEqual(['install', 'deb']);
});

describe('inherited keywords', () => {
  test('run commands as become_user, and merge environments', async () => {
    const tasks = `
- import_tasks: inner.yml
  become_user: app
  environment: { A: outer, B: outer }
- include_tasks: { file: inner.yml, apply: { become_user: db } }
- import_tasks: inner.yml
  become_user: app
  become: false
`;
    const list = await resourcesOf(tasks, { 'tasks/inner.yml': '- { command: id, environment: { B: inner } }' });
    expect(list.map(({ params }) => [params.user, params.environment])).toEqual([
      ['app', { A: 'outer', B: 'inner' }],
      ['db', { B: 'inner' }],
      [undefined, { B: 'inner' }],
    ]);
  });

  test('accept the name that Ubuntu gives to the original sudo', async () => {
    const list = await resourcesOf('- { command: migrate, become_exe: sudo.ws }');
    expect(list.map(({ params }) => params.argv)).toEqual([['migrate']]);
  });

  test('give files and directories to become_user', async () => {
    const list = await resourcesOf(`
- become_user: app
  block:
    - file: { path: /srv/app, state: directory }
    - copy: { dest: /srv/app/a, content: a }
`);
    expect(list.map(({ kind, params }) => params.argv ?? kind)).toEqual([
      ['mkdir', '-p', '--', '/srv/app'],
      'directory',
      'file',
      ['sh', '-c', expect.stringContaining('id -g'), 'chown', 'app', '/srv/app/a'],
    ]);
    expect([list[0]?.params.user, list[2]?.params.owner]).toEqual(['app', 'app']);
    expect(list[3]?.params.runOn).toEqual(['file:/srv/app/a']);
  });

  test("evaluate a block's condition again for each task", async () => {
    const list = await resourcesOf(`
- when: done is not defined
  block:
    - command: first
    - set_fact: { done: true }
    - command: second
- when: own is not defined
  block:
    - { command: third, vars: { own: 1 } }
`);
    expect(list.map(({ params }) => params.argv)).toEqual([['first']]);
  });
});

describe('handlers', () => {
  test('all run if they share a name or have none', async () => {
    const handlers = `
- { name: restart, command: one }
- { name: restart, command: two, listen: changed }
- { command: three, listen: changed }
- { command: four, listen: changed }
`;
    const list = await resourcesOf('- { command: work, notify: [restart, changed] }', {
      'handlers/main.yml': handlers,
    });
    expect(list.flatMap(({ params }) => params.argv)).toEqual(['work', 'one', 'two', 'three', 'four']);
  });

  test('restart services where they stand, at every flush', async () => {
    const tasks = `
- { copy: { dest: /etc/a, content: a }, notify: [restart, check] }
- meta: flush_handlers
- { copy: { dest: /etc/b, content: b }, notify: restart }
- { copy: { dest: /etc/c, content: c }, notify: check, changed_when: false }
`;
    const handlers = `
- { name: restart, systemd: { name: web, state: restarted, daemon_reload: true } }
- { name: check, command: check }
`;
    const list = await resourcesOf(tasks, { 'handlers/main.yml': handlers });
    expect(
      list.filter(({ params }) => params.runOn).map(({ params }) => `${params.argv.join(' ')} ${params.runOn}`),
    ).toEqual([
      'systemctl daemon-reload file:/etc/a',
      'systemctl restart web file:/etc/a',
      'check file:/etc/a',
      'systemctl daemon-reload file:/etc/b',
      'systemctl restart web file:/etc/b',
    ]);
  });

  test('must exist', async () => {
    await expect(resourcesOf('- { command: work, notify: restart }')).rejects.toThrow('has no such handler');
  });
});

describe('commands', () => {
  test.each([
    ['exit 2', 'r.rc not in [0, 2]', 0],
    ['exit 3', 'r.rc not in [0, 2]', 1],
    ['echo ERROR', `"'ERROR' in r.stdout"`, 1],
    ['echo exists >&2; exit 1', `[r.rc != 0, "'exists' not in r.stderr"]`, 0],
    ['exit 1', '1 < r.rc', 0],
  ])('`%s` with failed_when %s exits with %i', async (command, condition, status) => {
    const list = await resourcesOf(`- shell: ${command}\n  register: r\n  failed_when: ${condition}`);
    expect(list.map(runCommand)).toEqual([status]);
  });

  test('try once more than `retries` says', async () => {
    const log = join(dir, 'attempts');
    const list = await resourcesOf(`
- shell: echo >>${log}; test $(wc -l <${log}) -ge 3
  register: r
  until: r.rc == 0
  retries: 2
  delay: 0
  changed_when: false
`);
    expect(list.map(runCommand)).toEqual([0]);
  });

  test('are skipped if `creates` exists, but need not create it', async () => {
    const list = await resourcesOf(`
- command: a chdir=${dir} creates=missing
- command: b creates=${dir}
`);
    expect(list.map(({ onlyIf = [] }) => spawnSync('sh', onlyIf.slice(1)).status)).toEqual([0, 1]);
    expect(list.map(({ params }) => params.creates)).toEqual([undefined, undefined]);
  });

  test.each([
    ['command: cat {{ path }}', true],
    ['shell: dpkg -l nginx 2>/dev/null | grep ii', true],
    ['shell: cat a >b', false],
    ['shell: cat a | xargs rm', false],
    ['shell: cat {{ path }}', false],
    ['command: systemctl stop nginx', false],
  ])('`%s` may run again for a condition: %s', (task, mayRun) => {
    const { left } = findings(`- ${task}\n  register: r\n  failed_when: false\n- command: b\n  when: r.rc == 0`);
    expect(left === '').toBe(mayRun);
  });

  test('fail on the host if an assertion depends on it', async () => {
    const list = await resourcesOf(`
- { stat: { path: /etc/a }, register: a }
- assert: { that: a.stat.exists, msg: it is missing }
`);
    const onlyIf = ['sh', '-c', "! { [ -e '/etc/a' -o -L '/etc/a' ]; }"];
    expect(list).toMatchObject([{ key: 'fail: it is missing', onlyIf }]);
    expect(list.map(runCommand)).toEqual([1]);
  });
});

test('`| bool` makes "no" and "false" false', async () => {
  const list = await resourcesOf('- { command: "{{ item }}", when: item | bool, loop: ["no", "false", "yes"] }');
  expect(list.map(({ params }) => params.argv)).toEqual([['yes']]);
});

test('facts override task variables, and can have computed names', async () => {
  const list = await resourcesOf(`
- set_fact: { "{{ 'po' ~ 'rt' }}": fact }
- { command: "{{ port }}", vars: { port: task } }
`);
  expect(list.map(({ params }) => params.argv)).toEqual([['fact']]);
});

test.each([
  ['tags: never', '{ command: wipe, tags: [never, wipe] }'],
  ['check_mode', '{ block: [{ command: wipe }], check_mode: true }'],
])('omits and reports a task with %s', async (_, task) => {
  expect(await resourcesOf(`- ${task}`)).toEqual([]);
  expect(findings(`- ${task}`).differences).toMatch(/^tasks\/main.yml:1: omitted/);
});

test.each([
  ['{ command: a, colour: red }', 'unknown keyword `colour`'],
  ['{ command: a, async: 60, poll: 0 }', '`async`'],
  ['{ command: a, throttle: 1 }', '`throttle`'],
  ['{ command: a, connection: local }', '`connection`'],
  ['{ command: a, vars: { ansible_connection: local } }', '`vars` sets ansible_connection'],
  ['{ local_action: command a }', '`local_action`'],
  ['{ import_tasks: other.yml, delegate_to: db }', '`delegate_to`'],
  ['{ block: [{ command: a }], module_defaults: { command: { chdir: / } } }', '`module_defaults`'],
  ['{ block: [{ command: a, tags: always }], tags: never }', 'tagged `never`'],
  ['{ command: b, when: first is changed }', 'depends on its `changed_when`'],
  ['{ command: b, when: first.rc == 0 }', 'first.rc is only known on the host'],
  ['{ set_fact: { a: 1 }, when: first is failed }', 'only the host can evaluate'],
  ['{ apt: { name: a, state: absent, purge: true } }', '`purge` of apt'],
  ['{ acme.cloud.user: { name: a } }', 'module acme.cloud.user has no equivalent'],
  ['{ copy: { src: key, dest: /etc/key } }', 'files/key is encrypted'],
  ['{ import_tasks: "{{ playbook_dir }}/other.yml" }', "the playbook's files"],
  ['{ service: { name: db, state: started } }', 'steps of a procedure'],
])('leaves %s', (task, reason) => {
  const tasks = `- { command: a, register: first, changed_when: first.rc }\n- service: { name: db, state: stopped }\n- ${task}`;
  const { left } = findings(tasks, { 'tasks/other.yml': '- command: a', 'files/key': '$ANSIBLE_VAULT;1.1;AES256\n61' });
  expect(left).toMatch(/^tasks\/main.yml:3: [^\n]*$/);
  expect(left).toContain(reason);
});

test.each([
  ['{ command: a, no_log: true }', '`no_log` is lost'],
  ['{ copy: { dest: /a, content: a, backup: true } }', '`backup`'],
  ['{ command: echo $HOME }', 'not expanded'],
  ['{ copy: { dest: /a, content: "{{ hostvars.db.port }}" } }', '`hostvars`'],
])('reports that %s behaves differently', (task, difference) => {
  expect(findings(`- ${task}`)).toEqual({ left: '', differences: expect.stringContaining(difference) });
});

test('a plan rejects a procedure that spans several files', async () => {
  const tasks = '- copy: { dest: /tmp/script, content: a }\n- command: sh /tmp/script\n- import_tasks: clean.yml';
  const files = { 'tasks/clean.yml': '- file: { path: /tmp/script, state: absent }' };
  await expect(resourcesOf(tasks, files)).rejects.toThrow('/tmp/script is put into one state and later into another');
});

test('reads files whose lines end with a carriage return', async () => {
  const list = await resourcesOf('- command: "{{ b }}"', { 'defaults/main.yml': 'a: 1\rb: two\r' });
  expect(list.map(({ params }) => params.argv)).toEqual([['two']]);
});

test('the plan warns about Jinja whose result may differ from Ansible', async () => {
  const role = roleWith('- copy: { dest: /etc/limit, content: "max={{ 2 ** 63 - 1 }}" }', {});
  expect(await warningsOfRole(...role)).toEqual([expect.stringMatching(/2\^53.*\[code: jinja_differs\]$/)]);
});
