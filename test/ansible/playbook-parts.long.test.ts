import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { importProject, judgeFindings } from '@rolecall/ansible/convert';
import { evaluate } from '@rolecall/roles/testing';
import { writeFiles } from '../../packages/ansible/src/testing/declared.ts';
import { ensureAnsible } from './install.ts';
import { resourcesIn } from './model.ts';

const CACHE = join(import.meta.dirname, '../../.cache');
let folder: string;

beforeAll(() => void ensureAnsible(), 900_000);
beforeEach(() => {
  // Write inside the repository, so that the generated code can resolve its imports.
  mkdirSync(CACHE, { recursive: true });
  folder = mkdtempSync(join(CACHE, 'parts-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

function convert(play: string, files: Record<string, string> = {}, isDirect = true) {
  writeFiles(folder, {
    hosts: 'a\nb\n[all:vars]\nansible_user=root\n',
    'site.yml': `- {hosts: all, ${play}}`,
    ...files,
  });
  const [playbook, inventory, into] = [join(folder, 'site.yml'), join(folder, 'hosts'), join(folder, 'out')];
  const direct = isDirect && { direct: { name: 'shop', args: [], fingerprint: () => 'x' } };
  return importProject({ folder, playbook, inventory, into, withModules: true, ...direct }).findings;
}

const site = async () => (await import(join(folder, 'out/site.ts'))).default;

const ON_A = `when: "inventory_hostname == 'a'"`;

test('a play whose hosts all do the same is one use', async () => {
  convert(`vars: {tls: true}, handlers: [{name: reload, command: reload}], tasks: [
    {command: one, when: tls, notify: reload}, {command: two, loop: [1, 2], when: "ansible_os_family == 'Debian'"}]`);
  expect(evaluate(await site())({ call: 'site' })).toMatchObject({ uses: [{ use: 'shop-tasks-on-all' }] });
});

test.each([
  [
    'a fact from `rescue`',
    '{block: [command: a], rescue: [set_fact: {new: true}]}, command: b, {command: c, when: new | d(false)}',
    3,
  ],
  ['`end_host`', `command: a, {meta: end_host, ${ON_A}}, command: b`, 2],
])('hosts wait after %s', async (_, tasks, count) => {
  convert(`tasks: [${tasks}]`);
  expect(evaluate(await site())({ call: 'site' })).toHaveProperty('uses.length', count);
});

test('no host may drop out before a task that lists the remaining ones', async () => {
  convert('tasks: [command: a, command: "join {{ ansible_play_hosts }}"]');
  expect(evaluate(await site())({ call: 'site' })).toMatchObject({ uses: [{ tolerate: { except: ['a', 'b'] } }] });
});

test('a plan checks a task with the results of an earlier part', async () => {
  convert(
    'tasks: [{stat: {path: /a}, register: found}, {file: {path: /b, state: directory}, when: found.stat.exists}]',
  );
  const [start, task] = resourcesIn(await site())('a').slice(-2);
  expect(start?.params.start).toMatchObject({ keepsFacts: true, earlier: [{ module: 'stat' }] });
  expect(task?.params.task.check.needs).toEqual(['found']);
});

test.each([
  ['any_errors_fatal: true, tasks: [{block: [command: a], rescue: [command: b]}]', 'send all hosts to `rescue`'],
  ['tasks: [{block: [{command: a, run_once: true}], always: [command: b]}]', '`run_once` is inside a block'],
  ['handlers: [{run_once: true, block: [{name: h, command: a}]}], tasks: [{command: b, notify: h}]', 'on a handler'],
  [
    'tasks: [{set_fact: {id: "{{ inventory_hostname }}"}}, {set_fact: {id: x}, run_once: true, when: true}, command: "use {{ id }}"]',
    'their own values',
  ],
  ['strategy: free, tasks: [{command: a, run_once: true}]', 'the strategy `linear`'],
  ['tasks: [{command: a, register: r}, {command: b, run_once: "{{ r.changed }}"}]', 'only known during the run'],
])('refuses %s', async (play, reason) => {
  const [finding] = judgeFindings(convert(play), true).reasons;
  // A task that hosts may skip is only refused by the plan.
  const plan = async () => resourcesIn(await site())('a');
  expect(finding?.what ?? (await plan().catch(String))).toContain(reason);
});

test('warns if a loop of unknown length hides a task for some hosts', () => {
  const findings = convert('tasks: [{include_tasks: own.yml, loop: "{{ ansible_interfaces }}"}]', {
    'own.yml': `- {command: a, ${ON_A}}`,
  });
  expect(judgeFindings(findings, true).warnings).toMatchObject([{ what: expect.stringContaining('do not wait') }]);
});

test('an import reports that its hosts do not wait', () => {
  const { differences } = convert(`tasks: [{command: a, ${ON_A}}, {command: b}]`, {}, false);
  expect(differences).toContainEqual(expect.objectContaining({ what: expect.stringContaining('do not wait') }));
});

test("a task can read another host's address on an interface that only its own host knows", async () => {
  const address = "hostvars.b['ansible_' + ansible_default_ipv4.interface].ipv4.address";
  convert(`tasks: [command: "join {{ ${address} }}"]`);
  expect(resourcesIn(await site())('a').at(-1)?.params.task.calls[0].variables).toHaveProperty('hostvars.b');
});

test('`changed_when: false` hides a probe from the plan, but not a command without a result', async () => {
  convert('tasks: [{command: id, register: who, changed_when: false}, {shell: rm -r /srv/aof, changed_when: false}]');
  const tasks = resourcesIn(await site())('a').slice(-2);
  expect(tasks.map(({ params }) => params.changesNothing)).toEqual([true, false]);
});
