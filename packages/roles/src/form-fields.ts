import type { FormField } from '@rolecall/protocol';
import { z } from 'zod';

type JsonSchema = z.core.JSONSchema.JSONSchema;

const asText = (value: unknown): string => (typeof value === 'string' ? value : JSON.stringify(value));

function choicesOf(schema: JsonSchema): readonly unknown[] | undefined {
  if (schema.const !== undefined) return [schema.const];
  if (schema.type === 'boolean') return [true, false];
  const options = schema.anyOf?.map(choicesOf);
  return schema.enum ?? (options?.every((option) => option !== undefined) ? options.flat() : undefined);
}

function inputOf(schema: JsonSchema): Pick<FormField, 'type' | 'choices'> {
  const choices = choicesOf(schema);
  if (choices !== undefined) return { type: 'choice', choices: choices.map(asText) };
  if (schema.type === 'number' || schema.type === 'integer') return { type: 'number' };
  return { type: schema.type === 'object' || schema.type === 'array' ? 'json' : 'text' };
}

function whenOmitted(type: z.ZodType): Pick<FormField, 'required' | 'default'> {
  try {
    const value = type.parse(undefined);
    return { required: false, ...(value !== undefined && { default: asText(value) }) };
  } catch {
    // Besides validation errors, a `preprocess` function may throw anything for a missing value.
    return { required: true };
  }
}

/** Describes parameters for a form. The schema itself still validates the values. */
export const formFields = (parameters: z.ZodObject | undefined): FormField[] =>
  Object.entries<z.ZodType>(parameters?.shape ?? {}).map(([name, type]) => {
    const schema = z.toJSONSchema(type, { io: 'input', unrepresentable: 'any' });
    return {
      name,
      // `z.coerce.boolean()` reads any text as true, so "false" must not be offered.
      ...inputOf(schema.type === 'boolean' && type.safeParse('false').data === true ? { const: true } : schema),
      ...whenOmitted(type),
      ...(schema.default !== undefined && { default: asText(schema.default) }),
      ...(schema.description !== undefined && { description: schema.description }),
    };
  });
