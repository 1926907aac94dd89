import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Fleet, startFleet, until } from './harness/fleet.ts';

/** Each question of the manual, asked as it stands there, of a host that has none of the roles in them. */
const MANUAL = readFileSync(join(import.meta.dirname, '../../docs/how-to/ask-the-fleet.md'), 'utf8');
const QUESTIONS = [...MANUAL.matchAll(/^\| ([^|]+\?) \| `controller (.+)` \|$/gm)].map(
  ([, question = '', command = '']) => [question, command.replace(/role = \w+/, 'db-1')] as const,
);

/** The words that a shell makes of a command. */
const wordsOf = (command: string): readonly string[] =>
  execFileSync('sh', ['-c', `controller() { printf '%s\\0' "$@"; }; controller ${command}`], { encoding: 'utf8' })
    .split('\0')
    .slice(0, -1);

let fleet: Fleet;
beforeAll(async () => {
  fleet = await startFleet({ hosts: ['db-1'] });
  await fleet.cli(['secrets', 'set', 'redis/password'], { input: 'none' });
  const knows = async (fact: string) => (await fleet.cli(['query', `${fact} exists`, '--count'])).stdout === '1\n';
  await until(
    'the host has said everything',
    async () => (await knows('package.dpkg')) && (await knows('reboot.required')),
  );
}, 600_000);
afterAll(() => fleet?.remove(), 120_000);

test('there are more than twenty', () => expect(QUESTIONS.length).toBeGreaterThan(20));

test.each(QUESTIONS)('%s', async (_, command) => {
  const { exitCode, stderr, stdout } = await fleet.cli(wordsOf(command));
  const isUnknown = /^\d+ hosts? (is|are) unknown: |^Values of .* are unknown/m.test(stderr);
  expect([exitCode, stderr]).toEqual([isUnknown ? 8 : 0, expect.not.stringContaining('error')]);
  expect(stdout + stderr).not.toBe('');
});

test('a container cannot say whether its clock is in step, so the answer is not "none"', async () => {
  const { exitCode, stderr } = await fleet.cli(['query', 'time.synchronised = false']);
  expect([exitCode, stderr]).toEqual([8, expect.stringMatching(/1 host is unknown: .* on db-1/)]);
});
