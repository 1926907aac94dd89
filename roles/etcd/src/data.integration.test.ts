import { spawnSync } from 'node:child_process';
import { mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { MAY_RESTORE_PROGRAM, OWN_DATA_PROGRAM } from './member-program.ts';
import { CONFIG, DATA } from './paths.ts';
import { createMember, giveData, inside, program, removeMember, run } from './testing/fake-member.ts';

beforeEach(createMember);
afterEach(removeMember);

function check(script: string, ...args: readonly string[]) {
  const env = { PATH: `${inside('/bin')}:${process.env.PATH}` };
  const { status, stderr } = spawnSync('sh', ['-c', script, 'sh', inside(DATA), ...args], { encoding: 'utf8', env });
  return { status, stderr };
}

test('a reinstalled system accepts only data with its own label', () => {
  const accepts = (token: string, name: string) => check(OWN_DATA_PROGRAM, inside(CONFIG), token, name).status === 0;
  giveData();
  rmSync(inside(CONFIG));
  expect(accepts('one', 'kv-2')).toBe(false);
  expect(run('label').status).toBe(0);
  expect([accepts('one', 'kv-2'), accepts('one', 'kv-1'), accepts('two', 'kv-2')]).toEqual([true, false, false]);
});

test.each<[string, () => void, string]>([
  ['a full disk', () => program('/bin/df', 'echo 200000000'), 'Not enough disk space'],
  [
    'the data of another backup',
    () => void mkdirSync(inside(`${DATA}/member/snap/db`), { recursive: true }),
    'already has data',
  ],
  ['a backup beyond the quota', () => writeFileSync(inside('snapshot'), 'k'.repeat(100)), 'Raise `quota`'],
  ['an unmounted volume', () => program('/bin/findmnt', 'exit 0'), 'is not mounted'],
  ['a link that it would replace', () => symlinkSync(inside('/bin'), inside(`${DATA}/member`)), 'is a link'],
  [
    'a link to a missing disk',
    () => {
      rmSync(inside(DATA), { recursive: true });
      symlinkSync(inside('missing'), inside(DATA));
    },
    'Mount its disk',
  ],
])('a restore refuses %s', (_, arrange, message) => {
  const mayRestore = () => check(MAY_RESTORE_PROGRAM, inside('snapshot'), '100', 'compares');
  writeFileSync(inside('snapshot'), 'keys');
  expect(mayRestore()).toEqual({ status: 0, stderr: '' });
  arrange();
  expect(mayRestore()).toEqual({ status: 1, stderr: expect.stringContaining(message) });
});
