import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { importRole } from './convert/import-role.ts';
import { findingsOf } from './convert/report.ts';
import { declaredBy, writeFiles } from './testing/declared.ts';

const CACHE = join(import.meta.dirname, '../../../.cache');
let dir: string;
// Write inside the repository, so that the generated code can resolve its imports.
beforeAll(() => {
  mkdirSync(CACHE, { recursive: true });
  dir = mkdtempSync(join(CACHE, 'results-'));
});
afterAll(() => rmSync(dir, { recursive: true, force: true }));

/** test/ansible/edge-cases compares most of these with the real Ansible. */
const OPTIONS = {
  withModules: true,
  pack: (names: readonly string[]) => Object.fromEntries(names.map((module) => [module, { module, code: '' }])),
};

let count = 0;
function roleWith(tasks: string, files = {}): readonly [string, string, string] {
  const name = `role${count++}`;
  writeFiles(join(dir, name), { 'tasks/main.yml': tasks, ...files });
  return [join(dir, name), name, join(dir, `${name}-converted`)];
}

const resourcesOf = (tasks: string, vars = {}, files = {}) => declaredBy(...roleWith(tasks, files), vars, {}, OPTIONS);
const commandsOf = async (tasks: string, vars = {}, files = {}) =>
  (await resourcesOf(tasks, vars, files)).map(({ params }) => params.argv.join(' '));

const COPY = 'copy: { dest: "/srv/{{ item | default(\'b\') }}", content: b }, register: written';

test.each([
  ['a skipped task', `{ ${COPY}, when: with_b is defined }`, undefined],
  ['a task for another system', `{ ${COPY}, when: "ansible_os_family == 'RedHat'" }`, undefined],
  ['a skipped block', `{ block: [{ ${COPY} }], when: with_b is defined }`, undefined],
  ['an empty loop', `{ ${COPY}, loop: [] }`, undefined],
  ['a second loop', `{ ${COPY}, loop: [b, c] }`, ['file:/srv/b', 'file:/srv/c']],
])('%s replaces an earlier result', async (_, task, triggers) => {
  const tasks = `[{ ${COPY}, loop: [a] }, ${task}, { command: reload, when: written.changed }]`;
  expect((await resourcesOf(tasks)).find(({ kind }) => kind === 'command')?.params.runOn).toEqual(triggers);
});

test('each round of an include has its own result', async () => {
  const inner = `[{ ${COPY} }, { command: "reload {{ item }}", when: written.changed }]`;
  const list = await resourcesOf('[{ include_tasks: inner.yml, loop: [a, b] }]', {}, { 'tasks/inner.yml': inner });
  expect(list.flatMap(({ params }) => (params.runOn ? [params.runOn] : []))).toEqual([
    ['file:/srv/a'],
    ['file:/srv/b'],
  ]);
});

test('the condition of a block can read the item of its tasks', async () => {
  const tasks = `[{ block: [{ command: "echo {{ item }}", loop: [a, b] }], when: "item | default('a') != 'a'" }]`;
  expect(await commandsOf(tasks)).toEqual(['echo b']);
});

test.each([
  ['with_sequence: 2-6/2:h%02d', ['h02', 'h04', 'h06']],
  ['with_dict: [{ a: 1 }, { b: 2 }]', ['a', 'b']],
  ['with_fileglob: "?.[ch]"', ['a.c']],
  [`loop: "{{ names }}"`, ['x', 'y']],
])('%s has the items that it has in Ansible', async (loop, items) => {
  const tasks = `- command: "{{ item.key | default(item) }}"\n  ${loop}`;
  expect(await commandsOf(tasks, { names: "['x', 'y']" }, { 'files/a.c': '', 'files/ab.c': '' })).toEqual(items);
});

test.each([
  [16, '22 2.0 [main]'],
  [22, '4 2.0 [main]'],
])('values have the types of ansible-core 2.%i', async (minor, text) => {
  const tasks = '[{ set_fact: { n: "{{ 1 + 1 }}" } }, { command: "{{ n * 2 }} {{ ratio * 2 }} {{ header }}" }]';
  const defaults = `{ ratio: 1.0, header: "[{{ 'main' }}]" }`;
  expect(await commandsOf(tasks, { ansible_version: { minor } }, { 'defaults/main.yml': defaults })).toEqual([text]);
});

test("copy writes a dictionary as Python's json.dumps does", async () => {
  const [file] = await resourcesOf('[{ copy: { dest: /srv/a, content: { b: [1, é], a: true } } }]');
  expect(file?.params.content).toBe('{"b": [1, "\\u00e9"], "a": true}');
});

test.each([
  ['[{ command: a, with_zip_cycle: [[a], [b]] }]', '`with_zip_cycle` needs a lookup'],
  ['[{ import_tasks: inner.yml, when: item is defined }]', 'reads the loop variable of a task inside'],
  [
    '[{ fetch: { src: a, dest: b }, register: shown }, { command: "b {{ shown.msg }}" }]',
    'Later tasks need its result, shown',
  ],
  ['[{ command: a, when: "1 < {{ limit }}" }]', '{{ }} in the middle'],
  ['[{ copy: { src: tree, dest: /srv } }]', 'the empty directory empty'],
  ['[{ command: a, loop: [a], notify: "restart {{ item }}" }]', '`notify` depends on the loop item'],
])('%s is reported', (tasks, text) => {
  const role = roleWith(tasks, { 'tasks/inner.yml': '[{ command: a, loop: [1] }]', 'files/tree/a': '' });
  mkdirSync(join(role[0], 'files/tree/empty'));
  const { left, differences } = findingsOf([importRole(...role, OPTIONS)]);
  expect([...left, ...differences]).toContainEqual(
    expect.objectContaining({ at: 'tasks/main.yml:1', what: expect.stringContaining(text) }),
  );
});

test('a condition that reads the item through a variable is evaluated for each item', async () => {
  const files = { 'defaults/main.yml': `is_wanted: "{{ item | default('a') != 'a' }}"` };
  expect(await commandsOf('[{ command: "echo {{ item }}", loop: [a, b], when: is_wanted }]', {}, files)).toEqual([
    'echo b',
  ]);
});
