import { z } from 'zod';

/** A parameter of a site or a runbook. Values are text, as they would be written after `--set NAME=`. */
export const FormField = z.strictObject({
  name: z.string().max(255),
  type: z.enum(['text', 'number', 'choice', 'json']),
  required: z.boolean(),
  default: z.string().optional(),
  choices: z.array(z.string()).optional(),
  description: z.string().optional(),
});
export type FormField = z.infer<typeof FormField>;
