import { FieldError } from '../../parts/form/field-errors.ts';

/** Formats one `NAME=VALUE` on each line. Values are quoted as JSON if they would not survive otherwise. */
export const formatAssignments = (values: Readonly<Record<string, string>>): string =>
  Object.entries(values)
    .map(([name, value]) => `${name}=${/^["\s]|[\r\n]|\s$/.test(value) ? JSON.stringify(value) : value}`)
    .join('\n');

/** @throws FieldError for a line that is not an assignment, or that repeats a name */
export function parseAssignments(text: string): Record<string, string> {
  const values = new Map<string, string>();
  for (const line of text.split('\n').filter((candidate) => candidate.trim() !== '')) {
    const [, name, value = ''] = /^([^=\s]+)\s*=\s*(.*)$/s.exec(line.trim()) ?? [];
    if (name === undefined) throw new FieldError('given', `Invalid parameter "${line}". Expected NAME=VALUE.`);
    if (values.has(name)) throw new FieldError('given', `The parameter ${name} is set twice.`);
    try {
      values.set(name, value.startsWith('"') ? JSON.parse(value) : value);
    } catch {
      throw new FieldError('given', `The value of ${name} starts with a quote, but is not a JSON string.`);
    }
  }
  return Object.fromEntries(values);
}
