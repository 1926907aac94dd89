import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { declaredBy, writeFiles } from '../../packages/ansible/src/testing/declared.ts';
import { ModelHost } from './model-host.ts';

/** Inside the repository, so that the generated code can resolve its imports. */
const CACHE = join(import.meta.dirname, '../../.cache');
const OPTIONS = {
  withModules: true,
  pack: (names: readonly string[]) => Object.fromEntries(names.map((module) => [module, { module, code: '' }])),
};
const FILES = {
  'defaults/main.yml': '{ port: 1, flavour: b }',
  'vars/new.yml': '{ port: 2, url: "host:{{ port }}" }',
  'handlers/main.yml': '- { name: react, command: say notified }',
  'vars/old.yml': 'port: 3',
  'tasks/more/all.yml': '- include_tasks: "step-{{ flavour }}.yml"',
  'tasks/more/step-a.yml': '- command: say a',
  'tasks/more/step-b.yml': '- command: say b',
  'library/greet.sh': '#!/bin/sh\n',
};
const FIRST = '{ command: say new, register: found, changed_when: false, check_mode: false }';

let dir: string;
beforeEach(() => {
  mkdirSync(CACHE, { recursive: true });
  dir = mkdtempSync(join(CACHE, 'host-results-'));
});
afterEach(() => rmSync(dir, { recursive: true }));

function resourcesOf(tasks: readonly string[]) {
  writeFiles(join(dir, 'role'), { ...FILES, 'tasks/main.yml': tasks.map((task) => `- ${task}\n`).join('') });
  return declaredBy(join(dir, 'role'), 'role', join(dir, 'out'), {}, {}, OPTIONS);
}

const say = (expression: string, more = '') => `{ command: "say {{ ${expression} }}", ${more} }`;
const include = (name: string) => `{ include_vars: ${name}.yml, when: found.stdout == '${name}' }`;

test.each([
  [
    'a registered debug with var',
    ['{ debug: { var: found.stdout }, register: shown }', say("shown['found.stdout']")],
    'new',
  ],
  ['the flattened lookup', [say("lookup('community.general.flattened', ['a', ['b']], 'c')")], 'a,b,c'],
  ['the flattened lookup of a result', [say("lookup('flattened', ['a', [found.stdout_lines]])")], 'a,new'],
  ['include_tasks with a templated name', ['include_tasks: "more/step-{{ flavour }}.yml"'], 'b'],
  ['a templated name next to the including file', ['include_tasks: more/all.yml'], 'b'],
  ['include_vars under a condition of the host', [include('new'), include('old'), say('url')], 'host:2'],
  ['a password that is not stored', [say("lookup('password', '/dev/null length=3 chars=x')")], 'xxx'],
  ['a debug that inherits notify', ['{ block: [{ debug: {}, changed_when: true }], notify: react }'], 'notified'],
  ['a skipped include_vars', [include('old'), say('port')], '1'],
  ['a fact whose name comes from a result', ['set_fact: { "is_{{ found.stdout }}": 7 }', say('is_new')], '7'],
  [
    'break_when',
    [say('ansible_loop.revindex', 'loop: [a, b, c], loop_control: { extended: true, break_when: item == "b" }')],
    '2',
  ],
])('an imported role supports %s', async (_, tasks, expected) => {
  const events = await new ModelHost().apply(await resourcesOf([FIRST, ...tasks]));
  expect(String(events.at(-1)?.run).replace('say ', '')).toBe(expected);
});

test('a host task drops values that are omit', async () => {
  const resources = await resourcesOf([FIRST, say('found.stdout', 'environment: { A: "{{ omit }}", B: b }')]);
  expect((await new ModelHost().apply(resources)).at(-1)?.environment).toEqual({ B: 'b' });
});

test('no plan runs a command with check_mode: false, not even as a guard', async () => {
  const resources = await resourcesOf([FIRST, '{ command: say yes, when: found.rc == 0 }']);
  expect(resources.map(({ kind }) => kind)).toEqual(Array(3).fill('ansible.task'));
  expect(resources.filter(({ params }) => params.task?.check ?? params.task?.guard)).toEqual([]);
});

test("a shell script in the role's library becomes a host task", async () => {
  expect((await resourcesOf(['greet: { name: you }'])).at(-1)?.params.task.module).toBe('greet');
});
