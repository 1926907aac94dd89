import { cpSync, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { CACHE, installAnsible, once, run } from '../install.ts';
import { PLAYBOOKS } from './list.ts';

/** Pinned, because targets run tasks on this machine too. Read them again before you change it. */
const VERSION = '2.19.15';
const NEED_FACTS = ['async', 'getent', 'become', 'facts_d'];
const SUPPORT_ROLES = ['prepare_tests', 'setup_remote_tmp_dir', 'setup_test_user'];

/** Downloads ansible-core's source package from PyPI, and returns the directory of its integration targets. */
export function fetchTargets(): string {
  const directory = join(CACHE, `source-${VERSION}`);
  once(directory, () => {
    const pip = join(installAnsible('2.19'), 'pip');
    run(pip, 'download', '--no-deps', '--no-binary=ansible-core', '--dest', directory, `ansible-core==${VERSION}`);
    run('tar', '-xf', join(directory, `ansible_core-${VERSION}.tar.gz`), '-C', directory, '--strip-components=1');
  });
  return join(directory, 'test/integration/targets');
}

/** Copies a target into an empty directory, and returns the paths of its playbooks. They run on `testhost`. */
export function prepareTarget(name: string, directory: string): readonly string[] {
  const source = fetchTargets();
  const copy = (target: string, to: string) => cpSync(join(source, target), join(directory, to), { recursive: true });
  mkdirSync(join(directory, 'output'), { recursive: true });
  for (const role of SUPPORT_ROLES) if (existsSync(join(source, role))) copy(role, `roles/${role}`);
  const playbooks = PLAYBOOKS[name];
  copy(name, playbooks === undefined ? `roles/${name}` : '.');
  const facts = NEED_FACTS.includes(name) ? '  gather_facts: true\n' : '';
  if (playbooks === undefined)
    writeFileSync(join(directory, 'site.yml'), `- hosts: testhost\n${facts}  roles: [${name}]\n`);
  return (playbooks ?? ['site.yml']).map((playbook) => join(directory, playbook));
}

/** The extra variables that ansible-test and the targets' scripts would pass. */
export const targetVariables = (directory: string): Readonly<Record<string, string>> => ({
  output_dir: join(directory, 'output'),
  local_tmp: join(directory, 'output/local'),
  remote_tmp: '/tmp/ansible-remote',
  target_hosts: 'testhost',
  action_prefix: '',
});
