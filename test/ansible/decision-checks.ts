import { execFileSync } from 'node:child_process';
import { hasFilter, KEYWORDS } from '@rolecall/ansible/convert';

/** These get a `todo` in filters.ts. All but urlize need the machine that runs Ansible, its vault or its list of secrets. */
const LEFT_FILTERS = 'expandvars fileglob mask_secrets realpath register_secret unvault urlize vault'.split(' ');

function documented(type: string, ...collection: readonly string[]): readonly string[] {
  const listed = execFileSync('ansible-doc', ['-t', type, '-l', '-j', ...collection], {
    env: { ...process.env, LC_ALL: 'C.UTF-8' },
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  return Object.keys(JSON.parse(listed)).map((name) => name.replace(/^ansible\.builtin\./, ''));
}

/** Fails if the Ansible on the PATH has a keyword or a filter that the import does not know. */
export function checkDecisions(): void {
  const [keywords, filters] = [documented('keyword'), documented('filter', 'ansible.builtin')];
  expect(keywords).toContain('become_user');
  expect(keywords.filter((name) => !Object.hasOwn(KEYWORDS, name))).toEqual([]);
  expect(filters).toContain('password_hash');
  expect(filters.filter((name) => !hasFilter(name) && !LEFT_FILTERS.includes(name))).toEqual([]);
}
