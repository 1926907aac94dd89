import type { Declared, UseName } from '@rolecall/protocol';
import { z } from 'zod';
import { factSchemaNotes } from './fact-schemas.ts';

test.each<[string, z.ZodType]>([
  ['maximum, pattern', z.object({ used: z.int().max(100), disks: z.array(z.string().regex(/^sd/)).nullable() })],
  ['', z.object({ pattern: z.int(), states: z.record(z.string(), z.enum(['up', 'down'])).describe('By disk') })],
])('warns once about the constraints that hosts ignore: [%s]', (ignored, schema) => {
  const params = { content: JSON.stringify(z.toJSONSchema(schema)) };
  const resource = { kind: 'file', key: '/etc/rolecall/facts.d/.raid.schema.json', params } as unknown as Declared;
  const claim = { use: 'fact-raid' as UseName, resource };
  expect(factSchemaNotes([claim, claim])).toMatchObject(
    ignored === '' ? [] : [{ note: expect.stringMatching(`raid: ${ignored}$`) }],
  );
});
