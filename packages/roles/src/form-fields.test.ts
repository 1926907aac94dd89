import { z } from 'zod';
import { formFields } from './form-fields.ts';

test.each([
  [z.string().describe('The release'), { type: 'text', required: true, description: 'The release' }],
  [z.int().default(2), { type: 'number', required: false, default: '2' }],
  [z.boolean().default(false), { type: 'choice', choices: ['true', 'false'], required: false, default: 'false' }],
  [z.enum(['a', 'b']).optional(), { type: 'choice', choices: ['a', 'b'], required: false }],
  [z.union([z.literal(1), z.literal('all')]), { type: 'choice', choices: ['1', 'all'], required: true }],
  [z.union([z.int(), z.literal('all')]), { type: 'text', required: true }],
  [z.array(z.string()).default(['x']), { type: 'json', required: false, default: '["x"]' }],
  [z.string().transform(Number), { type: 'text', required: true }],
  [z.preprocess((text: string) => text.trim(), z.string()), { type: 'text', required: true }],
  [z.stringbool().default(true), { type: 'text', required: false, default: 'true' }],
  [z.coerce.boolean(), { type: 'choice', choices: ['true'], required: false, default: 'false' }],
  [z.coerce.date(), { type: 'text', required: true }],
])('describes parameter %#', (value, field) => {
  expect(formFields(z.object({ value }))).toEqual([{ name: 'value', ...field }]);
});
