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

/** Describes parameters for a form. The schema itself still validates the values. */
export const formFields = (parameters: z.ZodObject | undefined): FormField[] =>
  Object.entries<z.ZodType>(parameters?.shape ?? {}).map(([name, type]) => {
    const schema = z.toJSONSchema(type, { io: 'input', unrepresentable: 'any' });
    return {
      name,
      ...inputOf(schema),
      required: !type.safeParse(undefined).success,
      ...(schema.default !== undefined && { default: asText(schema.default) }),
      ...(schema.description !== undefined && { description: schema.description }),
    };
  });
