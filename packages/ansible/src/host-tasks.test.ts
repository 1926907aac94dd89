import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { FakeHost } from '@rolecall/roles/testing';
import { importRole } from './convert/import-role.ts';
import { provider } from './host-task/provider.ts';
import { declaredBy, writeFiles } from './testing/declared.ts';

const CACHE = join(import.meta.dirname, '../../../.cache');
let dir: string;
// Write inside the repository, so that the generated code can resolve its imports.
beforeAll(() => {
  mkdirSync(CACHE, { recursive: true });
  dir = mkdtempSync(join(CACHE, 'host-tasks-'));
});
afterAll(() => rmSync(dir, { recursive: true, force: true }));

/** test/ansible runs the real modules. */
const OPTIONS = {
  withModules: true,
  pack: (names: readonly string[]) => Object.fromEntries(names.map((module) => [module, { module, code: '' }])),
};

let count = 0;
function roleWith(tasks: string): readonly [string, string, string] {
  const name = `role${count++}`;
  writeFiles(join(dir, name), { 'tasks/main.yml': tasks });
  return [join(dir, name), name, join(dir, `${name}-converted`)];
}

const outcomesOf = (tasks: string) => importRole(...roleWith(tasks), OPTIONS).outcomes.map(({ is, why }) => why ?? is);

test('a command that switches users is not run before the plan', () => {
  const tasks = `
- { command: sudo -u postgres psql -tc "select 1", register: one, changed_when: false }
- { copy: { dest: /srv/one, content: "{{ one.stdout }}" } }
`;
  expect(outcomesOf(tasks)).toEqual(['a later task reads one', 'it reads one']);
});

test('only the tasks that exchange a result become host tasks', () => {
  const tasks = `
- { apt: { name: git } }
- { command: git describe, register: tag }
- { set_fact: { target: "/srv/{{ tag.stdout }}" } }
- { file: { path: "{{ target }}", state: directory } }
- { file: { path: /srv/logs, state: directory } }
`;
  expect(outcomesOf(tasks)).toEqual([
    'converted',
    'a later task reads tag',
    'it reads tag',
    'it reads target',
    'converted',
  ]);
});

test('a task whose change is watched stays an ordinary resource', async () => {
  const tasks = `
- { copy: { dest: /srv/a, content: a }, register: written }
- { command: idle, when: written is not changed }
`;
  const [, file, task] = await declaredBy(...roleWith(tasks), {}, {}, OPTIONS);
  expect([file?.kind, task?.kind, task?.params.follows]).toEqual(['file', 'ansible.task', ['file:/srv/a']]);
});

test.each([
  ['found.stat.exists', 'converted'],
  ['not found.stat.exists and port > 1', 'converted'],
  ['found.stat.isdir is defined', 'it reads found'],
  ['found.stat.exists | default(false)', 'it reads found'],
])('a guard is only used if it can express the condition: %s', (when, outcome) => {
  expect(outcomesOf(`[{ stat: { path: /a }, register: found }, { command: b, when: "${when}" }]`)[1]).toBe(outcome);
});

test.each([
  ['{ command: a }, { command: b, when: found.stat.exists }', true],
  ['{ command: a, when: found.stat.exists }, { command: b, when: found.stat.exists }', true],
  ['{ block: [{ command: a }, { command: b }], when: found.stat.exists }', true],
  ['{ command: a, loop: [1, 2], when: found.stat.exists }', true],
  ['{ set_fact: { a: 1 } }, { block: [{ command: b }], when: found.stat.exists }, { command: c }', false],
])('a result is recorded if the host can change before it is read: %s', (tasks, isRecorded) => {
  const [outcome] = outcomesOf(`[{ stat: { path: /a }, register: found }, ${tasks}]`);
  expect(outcome).toBe(isRecorded ? 'a later task reads found' : 'only looks');
});

test('the resources of a task are kept when its condition turns false', async () => {
  const role = roleWith('[{ apt: { name: tree } }, { copy: { dest: /srv/a, content: a, force: false } }]');
  expect(await declaredBy(...role)).toMatchObject([{ remove: 'keep' }, { remove: 'keep' }]);
});

test('all steps of a procedure run in order, but alternatives stay resources', () => {
  const service = (state: string, more = '') => `- { service: { name: app, state: ${state} }${more} }\n`;
  expect(outcomesOf(`${service('stopped')}- command: upgrade\n${service('started')}`)).toEqual([
    'several tasks change service app in turn',
    'converted',
    'several tasks change service app in turn',
  ]);
  expect(outcomesOf(service('stopped', ', when: not used') + service('started', ', when: used'))).toEqual([
    'converted',
    'converted',
  ]);
});

test.each(['found.stat.exists', '1 < 2'])(
  'a stop if %s and a start under another condition are a procedure',
  (when) => {
    const tasks = `
- { stat: { path: /a }, register: found }
- { service: { name: app, state: stopped }, when: ${when} }
- { service: { name: app, state: started }, when: 2 < 3 }
`;
    expect(outcomesOf(tasks).at(-1)).toBe('several tasks change service app in turn');
  },
);

test("a path in a user's home is resolved on the host", () => {
  const tasks = '[{ copy: { dest: ~/a, content: a }, become_user: app }, { command: make chdir=~/src }]';
  expect(outcomesOf(tasks)).toEqual(Array(2).fill('its path depends on the home of a user'));
});

test('an edit that moves to an earlier task for the same file is reported', () => {
  const tasks = `- { lineinfile: { path: /a, line: a, create: true } }
- { lineinfile: { path: /a, line: b, create: true } }
- { command: a }
- { lineinfile: { path: /a, line: c, create: true, validate: check %s } }
`;
  expect(importRole(...roleWith(tasks), OPTIONS).differences).toEqual([
    {
      at: 'tasks/main.yml:4',
      what: 'it edits /a together with the task at tasks/main.yml:1, so it runs before the tasks between them, and one `validate` checks the changes of both',
    },
  ]);
});

test('a file task that is repeated after a command is reported', () => {
  const copy = '- copy: { dest: /a, content: a }\n';
  expect(importRole(...roleWith(`${copy}${copy}- command: rm /a\n${copy}`), OPTIONS).differences).toEqual([
    { at: 'tasks/main.yml:4', what: expect.stringContaining('does not restore /a after the command') },
  ]);
});

test("a file of root in a user's directory keeps its owner, or is reported", () => {
  const tasks = `- { file: { path: /srv/app, state: directory, owner: app } }
- { copy: { dest: /srv/app/a, content: a, mode: "0644" } }
- { copy: { dest: /srv/app/b, content: a, mode: "0600" } }
- { copy: { dest: /srv/app/c, content: a, owner: root } }
- { copy: { dest: /srv/app/d, content: a, owner: app } }
`;
  const { outcomes, differences } = importRole(...roleWith(tasks), OPTIONS);
  expect(outcomes.map(({ is }) => is)).toEqual(['converted', 'converted', 'on the host', 'on the host', 'converted']);
  expect(differences).toEqual([{ at: 'tasks/main.yml:2', what: expect.stringContaining('/srv/app/a belongs to app') }]);
});

test('no_log reaches the tasks of an include through apply', () => {
  const role = roleWith('[{ include_tasks: { file: inner.yml, apply: { no_log: true } } }]');
  writeFiles(role[0], { 'tasks/inner.yml': '- command: login secret' });
  expect(importRole(...role, OPTIONS).outcomes.at(-1)?.why).toBe('`no_log` must hide its values');
});

test('a result that only the first host has is not used on the others', () => {
  const tasks = '[{ command: a, register: one, run_once: true }, { command: "b {{ one.stdout }}" }]';
  expect(outcomesOf(tasks)[1]).toContain('only known on the host that ran its `run_once` task');
});

test('a host only receives the variables that the task needs', async () => {
  const tasks = `
- { command: a, register: one }
- { command: "b {{ one.stdout }} {{ port }} {{ hostvars[inventory_hostname].colour }}" }
`;
  const vars = { port: '{{ 40 + 2 }}', colour: 'green', password: 'unrelated' };
  const text = JSON.stringify(await declaredBy(...roleWith(tasks), vars, {}, OPTIONS));
  expect(text).toContain('"port":42');
  expect(text).toContain('green');
  expect(text).not.toContain('unrelated');
});

test.each([
  ['text', 'if (t.isTrue(vars.text))', true],
  ['empty', 'if (t.isTrue(vars.empty))', false],
  ['word | bool', 'if (t.bool(vars.word))', false],
  ['missing | default(true)', "if (t.isTrue(t.get('missing', true)))", true],
  ['empty | length > 0 or port | int >= 80', 'if (t.length(vars.empty) > 0 || t.int(vars.port) >= 80)', true],
  [
    "not (word in ['no', 'off'] and port == 80)",
    "if (!(t.contains(['no', 'off'], vars.word) && t.equals(vars.port, 80)))",
    true,
  ],
  ['broken is defined', "if (t.has('broken'))", false],
  ["'{{ word }}' == 'no'", 'if (t.is(', true],
])('the condition %s becomes TypeScript with the same meaning', async (when, code, runs) => {
  const role = roleWith(`- { command: a, when: "${when}" }`);
  const vars = { text: 'false', empty: [], word: 'no', port: '80', broken: '{{ missing }}' };
  expect(importRole(...role, OPTIONS).code).toContain(code);
  expect(await declaredBy(...role, vars)).toHaveLength(Number(runs));
});

test.each([
  '{ copy: { dest: /a, content: a, mode: u+x } }',
  '{ copy: { dest: "/{{ unknown }}", content: a, mode: "{{ item }}" }, loop: ["0644", g-w] }',
  '{ copy: { dest: /a, content: a, directory_mode: "0700" } }',
  '{ block: [{ file: { path: "{{ home }}/a", state: directory } }], vars: { home: ~app } }',
  '{ lineinfile: { path: "{{ rc }}", line: a }, vars: { rc: ~/.bashrc } }',
  '{ lineinfile: { path: /a, line: a, regexp: "(?i)^a" } }',
  '{ blockinfile: { path: /a, block: a, marker: "#{mark}" } }',
  '{ apt: { name: nginx, state: build-dep } }',
  '{ copy: { dest: /a, content: a }, register: written }, { assert: { that: written is changed } }',
  '{ command: a, with_dict: 1, register: result, ignore_errors: true }, { assert: { that: result.msg } }',
  '{ debug: { msg: a }, register: shown }, { command: "echo {{ shown.msg }}" }',
])('a task that no resource can express plans as a host task: %s', async (tasks) => {
  const resources = await declaredBy(...roleWith(`[${tasks}]`), {}, {}, OPTIONS);
  expect(resources.at(-1)?.kind).toBe('ansible.task');
});

test('an edit is not hidden by changed_when, and shows no diff of a file that has a no_log line', async () => {
  const tasks =
    '[{ lineinfile: { path: ~/a, line: a }, changed_when: false }, { lineinfile: { path: ~/a, line: b }, no_log: true }]';
  const [, edit] = await declaredBy(...roleWith(tasks), {}, {}, OPTIONS);
  expect(edit?.params).toMatchObject({ changesNothing: false, task: { check: { showsDiff: false } } });
});

test('a regular expression that cannot be translated is reported', () => {
  expect(outcomesOf(`[{ command: a, when: "a is search('(a)?(?(1)b)')" }]`)).toEqual([
    expect.stringContaining('is not valid in JavaScript'),
  ]);
});

test('a role keeps the comments of its defaults and tasks', async () => {
  const role = roleWith('# Why, with todo(later)\n- command: "echo {{ ansible_role_name }} # data" # How\n');
  writeFiles(role[0], {
    'defaults/main.yml':
      '# The port\n---\nport: 80 # or 443\nusers:\n  # The admin\n  - ann\ntext: |\n  # data\n# a\u2028b\n',
  });
  const { code } = importRole(...role, OPTIONS);
  expect(code).toContain(`  defaults: {
    // The port
    // or 443
    port: 80,
    users: [
      // The admin
      'ann',
    ],
    text: '# data\\n',
    // a b
  },`);
  expect(code).toMatch(/\/\/ Why, with todo\(later\)\n +\/\/ How\n +\/\/ \(tasks/);
  expect((await declaredBy(...role))[0]?.params.argv).toEqual(['echo', role[1], '#', 'data']);
});

test('a plan only checks the host tasks whose inputs it can know, and hides diffs that derive from no_log', async () => {
  const tasks = `
- { slurp: { src: /a }, register: hidden, no_log: true }
- { copy: { dest: /b, content: "{{ hidden.content }}" } }
- { block: [{ slurp: { src: /a }, register: late }], check_mode: false }
- { copy: { dest: /c, content: "{{ late.content }}" } }
- { copy: { dest: /d, content: d }, register: own, failed_when: own.size > 1 }
- { copy: { dest: /e, content: "{{ 9 | random }}" } }
`;
  const [, ...resources] = await declaredBy(...roleWith(tasks), {}, {}, OPTIONS);
  expect(resources.map(({ params }) => params.task.check?.showsDiff)).toEqual([
    false,
    false,
    undefined,
    undefined,
    true,
    undefined,
  ]);
});

test('a difference in Jinja is reported by its task, and is not a change itself', async () => {
  const tasks = `
- set_fact: { limit: "{{ now().year ** 9 }}" }
- set_fact: { pairs: "{{ {'year': now().year} | dictsort }}" }
- { assert: { that: "pairs | string != '' and limit is defined" }, changed_when: true }
`;
  const host = new FakeHost({ files: { '/run/keep': '' } });
  const outcomes: unknown[] = [];
  for (const { params } of await declaredBy(...roleWith(tasks), {}, {}, OPTIONS))
    outcomes.push(await provider.write(host, [{ params } as never]));
  expect(outcomes.slice(1)).toEqual([
    { changed: false, warning: expect.stringContaining('2^53') },
    { changed: false },
    expect.stringContaining('tuple'),
  ]);
});
