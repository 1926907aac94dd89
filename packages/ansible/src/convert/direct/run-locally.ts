import { join } from 'node:path';
import { ansiblePython } from '../../ansible-python.ts';
import { type Dict, isDict, isList } from '../../jinja/values.ts';
import type { LookupCall } from '../../outside-lookups.ts';
import { runScript } from '../own-modules.ts';

const SCRIPT = join(import.meta.dirname, 'run-locally.py');

/** Keeps text from outside the project from being evaluated. A `raw` block would not, since the text could end it. */
export function asConstant(value: unknown): unknown {
  if (typeof value === 'string') return value.replace(/\{(?=[{%#])/g, "{{ '{' }}");
  if (isList(value)) return value.map(asConstant);
  return isDict(value)
    ? Object.fromEntries(Object.entries(value).map(([key, item]) => [key, asConstant(item)]))
    : value;
}

export const runLocally = (call: { uri: Dict } | { lookup: LookupCall }): { value?: unknown; error?: string } =>
  runScript(ansiblePython() ?? 'python3', SCRIPT, call);
