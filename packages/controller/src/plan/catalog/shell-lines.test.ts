import { ARGV_OPTIONS } from '@rolecall/protocol/shell-line';
import { kinds } from '@rolecall/resources';
import type { z } from 'zod';
import { shellLineNotes } from './shell-lines.ts';

test('warns once for each line of source, however many hosts it applies to', () => {
  const source = { file: 'role.ts', line: 7, column: 3 };
  const claim = { use: 'web', resource: { kind: 'command', params: { argv: ['ls'], unless: ['ls -l'] }, source } };
  expect(shellLineNotes([claim, claim] as never)).toEqual([
    {
      event: 'noted',
      about: 'web',
      code: 'shell_line',
      note: expect.stringMatching(/^warning: role.ts:7:3: 'ls -l' is/),
      hint: "write ['ls', '-l']",
    },
  ]);
});

test('checks every option that takes a program', () => {
  const takesArguments = (schema: z.ZodType): boolean =>
    schema.safeParse(['a b', '']).success &&
    schema.safeParse(Array(256).fill('a')).success &&
    !schema.safeParse(Array(257).fill('a')).success;
  const unchecked = Object.values(kinds).flatMap(({ kind, params }) =>
    Object.entries<z.ZodType>(params.shape)
      .filter(([name, schema]) => takesArguments(schema) && !ARGV_OPTIONS[kind]?.includes(name))
      .map(([name]) => `${kind}.${name}`),
  );
  // These are arguments without a program.
  expect(unchecked).toEqual(['container.command', 'filesystem.options']);
});
