import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { convertProject, formatImport, importProject, loadProject } from '@rolecall/ansible/convert';
import { checkSource } from '@rolecall/compiler/check-types';
import { evaluate } from '@rolecall/roles/testing';
import { checkDecisions } from './decision-checks.ts';
import { compareWithAnsible, edgeCases, writeProject } from './differential.ts';
import { checkHostTasks } from './host-task-checks.ts';
import { installAnsible } from './install.ts';
import { resourcesIn } from './model.ts';
import { RandomProject } from './random-project.ts';
import { checkReports } from './report-checks.ts';

const ROOT = join(import.meta.dirname, '../..');

const PROJECT = {
  'ansible.cfg': '[defaults]\ninventory = inventory\nansible_managed = Ours\n[privilege_escalation]\nbecome = true\n',
  'inventory/first': '[web]\nweb2.example.test\nweb1.example.test\n',
  'inventory/second.yml': 'web:\n\thosts:\n',
  'playbooks/group_vars/web.yml':
    'ansible_ssh_port: 2222\ransible_ssh_pass: battery\rstage: live\rliteral: !unsafe "{{ a }}"\r',
  'playbooks/pin.yml': 'pin: 1234',
  'playbooks/vars/live.yml': 'database: test_db',
  'playbooks/vars/os-Debian.yml': 'database: live_db',
  'playbooks/templates/a.j2':
    '{{ ansible_managed }} {{ database }} {{ colour }} {{ release }} {{ literal }} {{ ansible_ssh_port }}\n',
  'playbooks/roles/hosts/meta/argument_specs.yml': 'argument_specs: { main: { options: { a: { type: str } } } }',
  'playbooks/roles/hosts/tasks/main.yml': `
- { command: { cmd: cat, stdin: a } }
- { set_fact: { "{{ stage }}_port": 80 } }
- { copy: { dest: /srv/secret, content: "{{ store_password }}" } }
`,
  'playbooks/site.yml': `
- { import_playbook: web.yml, vars: { colour: green } }
- { import_playbook: other.yml, when: release == '1' }
- { hosts: web, tags: never, tasks: [{ command: wipe }] }
- { hosts: web, tags: slow, tasks: [{ command: wipe }] }
`,
  'playbooks/web.yml': `
- name: Configure
  hosts: web
  serial: [1, 50%]
  max_fail_percentage: 0
  vars_prompt: [{ name: token }, { name: release, private: false }]
  vars_files: [pin.yml, "vars/{{ stage }}.yml", "vars/os-{{ ansible_os_family }}.yml", vault.yml]
  roles: [hosts]
  tasks:
    - { template: { src: a.j2, dest: /srv/a }, run_once: true }
    - { block: [{ command: wipe, tags: always }], tags: [other, slow] }
    - { command: c, when: store_password == 'a' }
`,
  'playbooks/other.yml': '- { name: Configure, hosts: web, tasks: [{ command: other }] }',
};

const PLACED = {
  'ansible.cfg': '[defaults]\ninventory = hosts\n',
  hosts: '[web]\nweb1\nweb2\n[other]\nproxy\n',
  'group_vars/all.yml': { label: 'host {{ inventory_hostname }}', peer: "{{ hostvars['proxy'].label }}" },
  'credentials/db': 'from-a-file salt=abc\n',
  'shared/tasks.yml': '- shell: >\n    echo shared',
  'shared/a.j2': '{{ inventory_hostname | shout }} {{ db_password }}\n',
  'shared/b.j2': "{{ '10.0.0.1' | ipaddr('revdns') }}",
  'roles/app/defaults/main.yml': `db_password: "{{ lookup('password', playbook_dir + '/credentials/db') }}"`,
  'roles/app/tasks/main.yml': `
- import_tasks: "{{ playbook_dir }}/shared/tasks.yml"
- { template: { src: shared/a.j2, dest: /srv/a }, throttle: 1 }
- { command: "login {{ db_password }}" }
- { template: { src: "{{ item.src }}", dest: /srv/b }, loop: [{ src: shared/b.j2 }], when: with_b is defined }
`,
  'site.yml': `
- { hosts: localhost, tasks: [{ assert: { that: groups.web | length == 2 } }] }
- { name: app, hosts: web, user: root, roles: [app] }
- name: join
  hosts: web
  tasks:
    - { command: "add {{ inventory_hostname }} to {{ peer }}", delegate_to: "{{ groups.other[0] }}" }
    - { command: a, delegate_to: localhost }
    - { command: b, delegate_to: proxy, register: result }
    - { command: c, when: result.rc == 0 }
`,
};

async function checkPlacement(project: string): Promise<void> {
  const into = join(project, 'rolecall');
  writeProject(project, PLACED);
  const { findings, secrets } = importProject({
    folder: project,
    playbook: join(project, 'site.yml'),
    into,
    withModules: true,
  });
  expect(findings.left.map(({ at, what }) => `${at} ${what}`)).toEqual([
    expect.stringContaining('tasks/main.yml:3 the filter shout'),
    expect.stringContaining('tasks/main.yml:5 the filter ipaddr'),
    expect.stringContaining('site.yml:8 `delegate_to`: it is the machine that runs Ansible'),
    expect.stringContaining('site.yml:9 `delegate_to`: its result result would only be known on the other host'),
  ]);
  expect(secrets).toEqual([{ name: 'ansible/db-password', value: 'from-a-file' }]);
  const edit = (path: string, from: RegExp, to: string) =>
    writeFileSync(join(into, path), readFileSync(join(into, path), 'utf8').replace(from, to));
  edit('filters.ts', /todo\(.*\)/, '(value) => value.toUpperCase()');
  edit('filters.ts', /todo\(.*\)/, 'String');
  edit('plays/join/play.ts', /t\.todo\(.*/g, '');
  expect(await checkSource(join(into, 'site.ts'))).toEqual({ findings: [], warnings: [] });
  const { default: site } = await import(join(into, 'site.ts'));
  expect(evaluate(site)({ call: 'site' })).toMatchObject({
    uses: [
      { rollout: { batch: [1] } },
      { use: 'join' },
      { use: 'join-part-1', after: ['join'] },
      { after: ['join-part-1'] },
    ],
  });
  const resourcesOf = resourcesIn(site);
  expect(resourcesOf('proxy').map(({ params }) => params.argv.join(' '))).toEqual([
    'add web1 to host proxy',
    'add web2 to host proxy',
  ]);
  const [, shared, file, login] = resourcesOf('web1');
  expect(login?.kind).toBe('ansible.task');
  expect([shared?.params.argv.at(-1), file?.params.content]).toEqual([
    'echo shared',
    expect.stringMatching(/^WEB1 .*db-password/),
  ]);
}

function checkDisagreement(project: string): void {
  writeProject(project, {
    'site.yml': '- hosts: all\n  become_user: app\n  tasks: [{ name: one, command: a, vars: { map: { yes: 1 } } }]',
  });
  const options = {
    folder: project,
    playbook: join(project, 'site.yml'),
    inventory: 'web1,',
    into: join(project, 'rolecall'),
    withModules: false,
  };
  const loaded = loadProject(options);
  const plays = loaded.plays.map((play) => ({
    ...play,
    compiled: play.compiled.map((task) => ({ ...task, keywords: { ...task.keywords, become_user: 'db' } })),
  }));
  expect(convertProject({ ...loaded, plays }, options).findings.left.map(({ what }) => what)).toEqual([
    expect.stringContaining('Ansible reads another key here'),
    'Ansible gives "one" `become_user: "db"`, but Rolecall would give it "app"',
  ]);
}

/** Defines the tests that every supported release of ansible-core must pass. They install it, and need no hosts. */
export function checkImportWith(version: string, seeds: readonly number[], withEdgeCases = false): void {
  const { PATH: path, XDG_CACHE_HOME: cache } = process.env;
  let folder: string;

  beforeAll(() => {
    process.env.PATH = `${installAnsible(version)}:${path}`;
    // Write inside the repository, so that the generated code can resolve its imports.
    mkdirSync(join(ROOT, '.cache'), { recursive: true });
    folder = mkdtempSync(join(ROOT, '.cache/imported-'));
    process.env.XDG_CACHE_HOME = join(folder, 'cache');
  }, 900_000);

  afterAll(() => {
    process.env.PATH = path;
    if (cache === undefined) delete process.env.XDG_CACHE_HOME;
    else process.env.XDG_CACHE_HOME = cache;
    rmSync(folder, { recursive: true, force: true });
  });

  test('every keyword and filter that ansible-doc lists has a decision', checkDecisions);

  test('a project keeps its settings, variables and host order, and compiles', () =>
    checkProject(join(folder, 'project')));

  test('delegations, throttle, own filters and files next to the playbook are converted', () =>
    checkPlacement(join(folder, 'placed')));

  test('a difference from what Ansible has parsed or compiled is reported', () =>
    checkDisagreement(join(folder, 'disagreement')));

  test('what cannot be converted is reported with file and line', () => checkReports(join(folder, 'unsupported')));

  test(
    'host tasks leave the same files as Ansible does, with the real modules',
    () => checkHostTasks(join(folder, 'host-tasks')),
    1_800_000,
  );

  test('random projects do the same as under Ansible, before and after a variable changes', async () => {
    const projects = seeds.map((seed) => new RandomProject(seed));
    const { events, hostTasks, reported, left, differences } = await compareWithAnsible(
      join(folder, 'random'),
      projects,
    );
    expect({ left: left.filter((line) => !/meta cannot run as a host task/.test(line)), differences }).toEqual({
      left: [],
      differences: [],
    });
    expect(hostTasks).toBeGreaterThan(seeds.length);
    expect(reported.length).toBeLessThanOrEqual(seeds.length / 4);
    expect(events).toBeGreaterThan(seeds.length * 10);
  }, 3_600_000);

  if (withEdgeCases) {
    test('loops, types and results of skipped tasks are the same as under Ansible', async () => {
      const { events, ...rest } = await compareWithAnsible(join(folder, 'edge-cases'), [edgeCases()]);
      expect(rest).toMatchObject({ reported: [], left: [], differences: [] });
      expect(events).toBeGreaterThan(100);
    }, 1_800_000);
  }
}

async function checkProject(project: string): Promise<void> {
  const [into, fixture] = [join(project, 'rolecall'), join(import.meta.dirname, 'project')];
  writeProject(project, PROJECT);
  cpSync(join(fixture, 'group_vars/all/vault.yml'), join(project, 'playbooks/vault.yml'));
  const encrypt = ['encrypt', '--vault-password-file', join(fixture, 'vault-password'), 'playbooks/pin.yml'];
  expect(spawnSync('ansible-vault', encrypt, { cwd: project, env: { ...process.env, LC_ALL: 'C.UTF-8' } }).status).toBe(
    0,
  );
  const { findings, secrets, roles } = importProject({
    folder: project,
    playbook: join(project, 'playbooks/site.yml'),
    vaultPasswordFile: join(fixture, 'vault-password'),
    extraVars: ['release=2', 'token=battery-token'],
    skipTags: 'slow,unused',
    into,
    withModules: true,
  });
  expect(findings.left).toEqual([]);
  expect(findings.warnings.join('\n')).toContain('second.yml');
  expect(roles[0]?.templates.same).toBe(1);
  expect(secrets).toEqual([
    { name: 'ansible/store-password', value: 'correct horse battery staple' },
    { name: 'ansible/token', value: 'battery-token' },
  ]);
  expect(findings.differences[0]).toMatchObject({
    at: 'playbooks/pin.yml',
    what: expect.stringMatching(/^pin .* plain text/),
  });
  await formatImport(into);
  expect(spawnSync('grep', ['-r', 'battery', into]).status).toBe(1);
  expect(await checkSource(join(into, 'site.ts'))).toEqual({ findings: [], warnings: [] });
  const { default: site } = await import(join(into, 'site.ts'));
  expect(evaluate(site)({ call: 'site' })).toMatchObject({
    uses: [{ rollout: { batch: [1, '50%'], maxFailed: 1 } }, {}],
    roles: expect.arrayContaining([expect.objectContaining({ limitWarning: expect.stringContaining('run_once') })]),
  });
  const resourcesOf = resourcesIn(site);
  const [, module, ...others] = resourcesOf('web2');
  const files = others.slice(0, -1);
  expect(others.at(-1)?.params.task.calls[0].when).toEqual(["store_password == 'a'"]);
  expect(files.map(({ params }) => params.content)).toEqual([
    expect.stringContaining('ansible/store-password'),
    'Ours live_db green 2 {{ a }} 2222\n',
  ]);
  expect(resourcesOf('web1').map(({ key }) => key)).not.toContain('/srv/a');
  // The packed module runs without Ansible on the path.
  const input = JSON.stringify({
    name: module?.params.module,
    zip: module?.params.code,
    arguments: module?.params.arguments,
  });
  const python = join(installedPrograms(), 'python');
  const { stdout } = spawnSync(python, ['-I', '-S', '-c', module?.params.launcher], { input, encoding: 'utf8' });
  expect(JSON.parse(stdout)).toMatchObject({ changed: true, stdout: 'a' });
}

const installedPrograms = (): string => process.env.PATH?.split(':')[0] ?? '';
