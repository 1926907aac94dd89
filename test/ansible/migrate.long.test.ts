import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { succeed } from '../fleet/harness/commands.ts';
import { out } from '../fleet/harness/fleet.ts';
import { type AnsibleFleet, startAnsibleFleet } from './hosts.ts';

/** Follows docs/how-to/ansible/import-ansible-playbooks.md for a project with three roles, group variables and a vault. */
let hosts: AnsibleFleet;
let project: string;

beforeAll(async () => {
  const names = ['web-1', 'store-1'];
  hosts = await startAnsibleFleet(['tree'], { hosts: names, reached: names });
  project = mkdtempSync(join(tmpdir(), 'rolecall-project-'));
  cpSync(join(import.meta.dirname, 'project'), project, { recursive: true });
  const inventory = readFileSync(join(project, 'hosts'), 'utf8');
  writeFileSync(join(project, 'hosts'), `${hosts.lines.join('\n')}\n\n${inventory}`);
}, 600_000);

afterAll(async () => {
  await hosts?.remove();
  rmSync(project, { recursive: true, force: true });
});

test('migrates a project without changing its hosts', async () => {
  const { fleet, playbook } = hosts;
  const vault = ['--vault-password-file', join(project, 'vault-password')];
  const setup = await playbook(join(project, 'site.yml'), '-i', join(project, 'hosts'), ...vault);
  expect([setup.exitCode, setup.stdout]).toEqual([0, expect.stringContaining('failed=0')]);

  const imported = await succeed(fleet, ['import', 'ansible', project, ...vault]);
  expect(imported.stdout).toContain('stored 1 encrypted value as a secret on the controller');
  expect(imported.stdout).toMatch(/wrote \S*site\.ts; next: preview the changes with controller plan/);
  const site = join(project, 'rolecall/site.ts');
  expect(readFileSync(join(project, 'rolecall/inventory.ts'), 'utf8')).not.toContain('battery');

  const plan = await succeed(fleet, ['plan', site, '--diff']);
  expect(plan.stdout).toContain('nothing to change');
  expect((await succeed(fleet, ['apply', site, '-y'])).stdout).not.toMatch(/changed|failed=/);
  expect(await out(fleet.host('store-1'), 'cat', '/etc/store.conf')).toContain('correct horse battery staple');
}, 600_000);
