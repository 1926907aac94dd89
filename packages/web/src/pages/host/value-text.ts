import type { Json } from '@rolecall/protocol';
import { factText, isUnknown } from '@rolecall/protocol/fact-text';

/** Formats a fact like `factText`, but spells out nested values instead of showing JSON. */
export function valueText(value: Json | undefined, path: string): string {
  if (value === null || value === undefined) return 'none';
  if (typeof value === 'string' && value.trim() === '') return value === '' ? '(empty)' : JSON.stringify(value);
  if (typeof value !== 'object' || isUnknown(value)) return factText(value, path);
  if (Array.isArray(value)) return value.map((item) => valueText(item, path)).join(', ') || 'none';
  const fields = Object.entries(value).filter(([, inner]) => inner !== null);
  return fields.length === 0
    ? 'none'
    : `(${fields.map(([name, inner]) => `${name} ${valueText(inner, name)}`).join(', ')})`;
}
