import { checkVersion, warningsIn } from './load-project.ts';
import { verdictOnSetting } from './settings.ts';

test('refuses an untested version of Ansible by name', () => {
  expect(() => checkVersion('2.16.20')).not.toThrow();
  expect(() => checkVersion('2.15.3')).toThrow('ansible-core 2.15.3 is not supported. Install one of 2.14, 2.16');
});

test("keeps Ansible's warnings, without the lines that they quote", () => {
  const stderr = '[WARNING]: Unable to parse\nhosts.yml\n\n1 password: a\n[WARNING]: Bad. The offending line is: a\n';
  expect(warningsIn(stderr)).toEqual(['Unable to parse hosts.yml', 'Bad.']);
});

test.each([
  ['HOST_KEY_CHECKING', false, undefined],
  ['DEFAULT_HASH_BEHAVIOUR', 'replace', undefined],
  ['DEFAULT_HASH_BEHAVIOUR', 'merge', 'left'],
  ['DEFAULT_MANAGED_STR', 'Written on %Y', 'left'],
  ['TAGS_SKIP', ['slow'], undefined],
  ['TAGS_RUN', ['slow'], 'left'],
  ['A_FUTURE_SETTING', 1, 'differs'],
])('the verdict for %s = %s is %s', (name, value, verdict) => {
  expect(verdictOnSetting({ name, value, origin: 'ansible.cfg' })?.is).toBe(verdict);
});
