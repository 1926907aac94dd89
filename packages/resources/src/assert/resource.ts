import { z } from 'zod';
import { defineKind, type ParamsOf } from '../contract/kind.ts';
import { absolutePath, argumentList } from '../contract/schema.ts';

const params = z
  .strictObject({
    name: z.string().min(1).max(200).describe('The requirement, as a sentence. This is its key.'),
    command: argumentList.optional().describe('A program that changes nothing and must exit with 0 within 30 s.'),
    path: absolutePath.optional().describe('A path that must exist.'),
    fact: z
      .string()
      .max(256)
      .regex(/^[a-zA-Z]\w*(\.\w+)*$/, 'must be the path of a fact, such as mem.total or disks.0.rotational')
      .optional()
      .describe('A fact, by its path in `controller facts`, such as `mem.total`.'),
    equals: z
      .union([z.string().max(4096), z.number(), z.boolean()])
      .optional()
      .describe('The value that the fact must have.'),
    atLeast: z.number().optional().describe('The minimum value of the fact.'),
    atMost: z.number().optional().describe('The maximum value of the fact.'),
    contains: z.string().min(1).max(4096).optional().describe('Text that the fact or file must contain.'),
    warning: z
      .string()
      .min(1)
      .max(500)
      .optional()
      .describe(
        'A warning about this host that every plan shows, even if the requirement is met. A plain sentence gets the code `resource_warning`.',
      ),
    hint: z.string().min(1).max(1024).describe('How to meet the requirement. Shown when the assertion fails.'),
  })
  .refine(
    ({ command, path, fact }) => [command, path, fact].filter((subject) => subject !== undefined).length === 1,
    'an assertion needs exactly one of `command`, `path` and `fact`',
  )
  .refine(
    ({ fact, equals, atLeast, atMost }) => fact !== undefined || (equals ?? atLeast ?? atMost) === undefined,
    '`equals`, `atLeast` and `atMost` require `fact`',
  )
  .refine(
    ({ command, contains }) => command === undefined || contains === undefined,
    '`contains` cannot be used with `command`',
  )
  .refine(
    ({ fact, equals, atLeast, atMost, contains }) =>
      fact === undefined || (equals ?? atLeast ?? atMost ?? contains) !== undefined,
    '`fact` requires `equals`, `atLeast`, `atMost` or `contains`',
  );

export const assert = defineKind({
  kind: 'assert',
  summary: 'A requirement that the host must already meet. If it does not, the step fails and says what to do.',
  params,
  key: ({ name }) => name,
  alongside: () => ({}),
  example: `assert('the host has enough memory for Cassandra', {
  fact: 'mem.total',
  atLeast: 8 * 1024 ** 3,
  hint: 'Add memory, or use a host with at least 8 GiB.',
})

assert('the data directory is a separate file system', {
  command: ['mountpoint', '-q', '/var/lib/cassandra'],
  hint: 'Mount the data disk on /var/lib/cassandra.',
})`,
  holdsData: false,
  notes: [
    'It never changes anything, so a plan fails with the same message. It does not wait for changes that the same apply will make; use `wait` for that.',
    'Facts are refreshed for each assertion. If a fact cannot be read, the assertion fails and reports why.',
  ],
});

export type AssertParams = ParamsOf<typeof assert>;
