import { writeFiles } from '../../packages/ansible/src/testing/declared.ts';
import { out } from '../fleet/harness/fleet.ts';
import { type SshProject, startSshProject } from '../fleet/harness/ssh-project.ts';
import { ensureAnsible } from './install.ts';

let project: SshProject;

beforeAll(async () => {
  ensureAnsible();
  project = await startSshProject(['web-1', 'web-2'], [`PATH=${process.env.PATH}`], ['python3']);
}, 900_000);
afterAll(() => project?.remove(), 120_000);

test('without a controller, each apply passes the new result of run_once on', async () => {
  writeFiles(project.directory, {
    'hosts.ini': 'web-1\nweb-2\n[all:vars]\nansible_become_password=secret\n',
    'site.yml': `- hosts: all
  become: true
  tasks:
    - {shell: "date +%s%N | tee /etc/issued", register: token, run_once: true}
    - copy: {dest: /etc/token, content: "{{ token.stdout }}\\n"}
`,
  });
  for (const _ of ['first', 'second']) {
    const result = await project.cli(
      'apply',
      'site.yml',
      '-i',
      'hosts.ini',
      '--yes',
      '--ssh',
      '--ssh-config',
      'ssh_config',
    );
    expect(result).toMatchObject({ exitCode: 0 });
    const issued = await out(project.lab.host('web-1'), 'cat', '/etc/issued');
    expect(await out(project.lab.host('web-2'), 'cat', '/etc/token')).toBe(issued);
  }
}, 600_000);
