import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { importProject } from '@rolecall/ansible/convert';
import { writeFiles } from '../../packages/ansible/src/testing/declared.ts';
import { ensureAnsible } from './install.ts';
import { resourcesIn } from './model.ts';

/** Inside the repository, so that this process can import the sites. */
const PARENT = join(import.meta.dirname, '../../.cache');

let folder: string;
beforeAll(ensureAnsible);
beforeEach(() => {
  mkdirSync(PARENT, { recursive: true });
  folder = mkdtempSync(join(PARENT, 'refusals-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

const echo = (expression: string) => `{command: "echo {{ ${expression} }}"}`;

test.each([
  [
    'run_once after end_host',
    `{meta: end_host, when: "inventory_hostname == 'a'"}, {command: migrate, run_once: true}`,
    /ended the play/,
  ],
  ['a fact that overrides the inventory', '{site_facts: {}}, {command: wipe, when: wipe}', /the fact wipe/],
  [
    'a lookup of a computed name',
    `{set_fact: {"{{ r.stdout }}_port": 2}}, ${echo("lookup('vars', 'db' ~ '_port', default=1)")}`,
    /lookup cannot see/,
  ],
  ['a fact that a result names', echo('ansible_facts[r.stdout] | default(1)'), /only has the members/],
  ['all variables of a host', echo('r.stdout ~ hostvars.b | to_json'), /only has the members/],
])('%s is refused, because the host would get it wrong', async (_, tasks, reason) => {
  writeFiles(folder, {
    hosts: 'a wipe=True\nb wipe=True\n',
    'library/site_facts.sh': `#!/bin/sh\necho '{"ansible_facts": {"wipe": false}}'\n`,
    'site.yml': `- {hosts: all, tasks: [{command: echo db, register: r}, ${tasks}]}\n`,
  });
  const [into, direct] = [
    join(folder, 'out'),
    { name: 'test', args: ['-i', join(folder, 'hosts')], fingerprint: String },
  ];
  importProject({ folder, playbook: join(folder, 'site.yml'), into, direct, withModules: true });
  const { default: site } = await import(join(into, 'site.ts'));
  expect(() => resourcesIn(site)('a')).toThrow(reason);
});
