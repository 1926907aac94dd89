import { spawnSync } from 'node:child_process';
import type { RawAnswers } from '@rolecall/roles';
import { answersTo, askBatch, type Part } from './batch.ts';

const printed = (...argv: readonly string[]): Part<string> => ({
  argv,
  parse: ({ exitCode, stdout }) => (exitCode === 0 ? stdout : undefined),
});

function run(parts: Readonly<Record<string, Part<string>>>): unknown {
  const { ask, parse } = askBatch<Record<string, string>>(parts, { timeoutMs: 5_000 });
  const [program = '', ...args] = ask.ask === 'command' ? ask.argv : [];
  const { status, stdout, stderr } = spawnSync(program, args, { encoding: 'utf8' });
  return parse({ exitCode: status ?? 255, stdout, stderr } satisfies RawAnswers['command']);
}

test('each command gets its own arguments, output and exit code', () => {
  expect(
    run({
      words: printed('printf', '[%s]', 'a b', '', '2', '*', 'c\nd'),
      failing: printed('sh', '-c', 'echo partial; exit 3'),
      missing: printed('/no/such/program'),
      silent: printed('true'),
      lines: printed('printf', 'a\n\n'),
    }),
  ).toEqual({
    words: { is: 'value', value: '[a b][][2][*][c\nd]' },
    failing: { is: 'absent', reason: expect.any(String) },
    missing: { is: 'absent', reason: expect.any(String) },
    silent: { is: 'value', value: '' },
    lines: { is: 'value', value: 'a\n\n' },
  });
});

test.each([
  ['a command is killed', 'kill -9 $$'],
  ['the batch is killed', 'kill -9 $PPID'],
  ['a command prints a false separator', 'printf "\\n--- exit code 1\\n"'],
])('no result counts as absent if %s', (_, script) => {
  expect(() => run({ first: printed('true'), second: printed('sh', '-c', script) })).toThrow(/did not finish/);
});

test('a batch that is absent or unknown passes that on to its commands', () => {
  const value = { is: 'value', value: 1 } as const;
  const absent = { is: 'absent', reason: 'group redis does not exist' } as const;
  const unknown = { is: 'unknown', reason: 'sh timed out' } as const;
  const batches = { a: { is: 'value', value: { count: value } }, b: absent, c: unknown } as const;
  expect(answersTo<{ count: number }, 'count'>(batches, 'count')).toEqual({ a: value, b: absent, c: unknown });
});
