import type { FormField, RolloutOptions } from '@rolecall/protocol';
import { parseDuration } from '@rolecall/protocol/duration';
import { BATCH_PERCENT } from '@rolecall/protocol/rollout-choices';
import { FieldError } from './field-errors.ts';

/** A form's values by field name. Unchecked boxes are missing. */
export type Values = Readonly<Record<string, string | undefined>>;

export const inputNameOf = ({ name }: FormField): string => `parameter.${name}`;

/**
 * Returns the parameters to send. An untouched field keeps its exact value, even if that is empty or has line endings
 * that browsers rewrite. Any other empty field is omitted, so that its default applies.
 */
export function parametersIn(
  values: Values,
  fields: readonly FormField[],
  current: Values = {},
): Record<string, string> {
  const entries = fields.flatMap((field) => {
    const [text = '', before] = [values[inputNameOf(field)], current[field.name]];
    if (text === before?.replace(/\r\n?/g, '\n')) return [[field.name, before]];
    return text === '' ? [] : [[field.name, text]];
  });
  return Object.fromEntries(entries);
}

function batchSize(text: string): number | string {
  if (BATCH_PERCENT.test(text)) return text;
  if (/^[1-9]\d*$/.test(text)) return Number(text);
  throw new FieldError('batch', `Invalid batch size "${text}". Use, for example, 10, 25% or 1,5,25%.`);
}

function soakMs(text: string): number {
  const ms = text === '0' ? 0 : parseDuration(text);
  if (ms === undefined) throw new FieldError('soak', `Invalid duration "${text}". Use, for example, 30s, 5m or 2h.`);
  return ms;
}

/** Returns the rollout settings that were filled in. @throws FieldError for an invalid value */
export function rolloutIn({ canary, batch, soak, onFailure, gate, overrideWindow }: Values): {
  readonly rollout?: RolloutOptions;
  readonly overrideWindow?: string;
} {
  const rollout: RolloutOptions = {
    ...(canary && { canary: Number(canary) }),
    ...(batch && { batch: batch.split(',').map((size) => batchSize(size.trim())) }),
    ...(soak && { soakMs: soakMs(soak.trim()) }),
    ...(onFailure && { onFailure: onFailure as RolloutOptions['onFailure'] }),
    ...(gate && { manualGate: gate === 'wait' }),
  };
  return { ...(Object.keys(rollout).length > 0 && { rollout }), ...(overrideWindow && { overrideWindow }) };
}
