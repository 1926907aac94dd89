import { z } from 'zod';
import { defineKind, type ParamsOf } from '../contract/kind.ts';
import { absolutePath } from '../contract/schema.ts';

export const alternatives = defineKind({
  kind: 'alternatives',
  summary: 'Chooses the program behind a common name such as `editor`, with update-alternatives.',
  params: z.strictObject({
    name: z
      .string()
      .max(100)
      .regex(/^[A-Za-z0-9][A-Za-z0-9._+-]*$/, 'must contain only letters, digits and "._+-"')
      .describe('The name of the group, such as `editor` or `java`. This is its key.'),
    path: absolutePath.describe('The program to choose. Its package must have registered it.'),
  }),
  key: ({ name }) => name,
  example: `alternatives('editor', { path: '/usr/bin/vim.basic' })`,
  holdsData: false,
  notes: ['Removing it returns the choice to the system: the alternative with the highest priority.'],
});

export type AlternativesParams = ParamsOf<typeof alternatives>;
