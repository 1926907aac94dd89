import type { Input } from '@rolecall/protocol';
import { bedForEach } from '../../testing/bed.ts';
import { Elastic } from '../../testing/elastic.ts';

const bed = bedForEach();
const site = new Elastic(bed);

async function warningsOf(version: number, more: Partial<Input<'runs.start'>> = {}): Promise<readonly string[]> {
  const events = await bed.controller.finished(await site.versions.plan({ ...(await site.of(version)), ...more }));
  return events.flatMap((event) => (event.event === 'noted' && event.note.startsWith('warning') ? event.note : []));
}

beforeEach(() => site.enroll('b'));

test('a plan fails only if a role reads the size of an unmeasured mount', async () => {
  await site.changeFacts('a', { mounts: [{ path: '/tank', device: 'tank', type: 'zfs', options: '', size: 0 }] });
  expect(await warningsOf(1)).toEqual([]);
  await expect(warningsOf(9)).rejects.toThrow('the size of /tank on a is unknown, because zfs mounts are not measured');
});

test('a plan warns if its site was last applied from another repository', async () => {
  const commit = 'a'.repeat(40);
  const from = (repository: string) => ({ git: { repository, commit, tree: commit, author: 'Ann', dirty: false } });
  await site.apply(1, from('https://example.test/shop/ansible.git'));
  for (const same of [
    'git@example.test:shop/ansible',
    'git@example.test:v3/shop/ansible',
    'https://example.test/shop/_git/ansible',
    'https://example.test/scm/shop/ansible.git',
  ])
    expect(await warningsOf(9, from(same))).toEqual([]);
  expect(await warningsOf(9, from('https://example.test/mail/ansible.git'))).toEqual([
    expect.stringContaining('another repository'),
  ]);
});
