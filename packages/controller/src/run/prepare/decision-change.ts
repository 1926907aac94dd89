import type { Json } from '@rolecall/protocol';
import { canonical } from '@rolecall/protocol/canonical';

/** Limits on the number of differences shown and the length of each value. */
const MAX_DIFFERENCES = 3;
const MAX_VALUE_LENGTH = 60;

type Fields = Readonly<Record<string, Json>>;

const isFields = (decided: Json): decided is Fields =>
  typeof decided === 'object' && decided !== null && !Array.isArray(decided);

const fieldsOf = (decided: Json): Fields => (isFields(decided) ? decided : { it: decided });

/** Describes how a decision changed, e.g. `replicas changed from 2 to 3`. Returns undefined if it did not. */
export function describeDecisionChange(before: Json, now: Json): string | undefined {
  const [old, found] = [fieldsOf(before), fieldsOf(now)];
  const differing = [...new Set([...Object.keys(old), ...Object.keys(found)])]
    .sort()
    // It only describes the plan, so it is not a reason to refuse the apply.
    .filter((name) => name !== 'planSummary')
    .filter((name) => canonical(old[name]) !== canonical(found[name]));
  if (differing.length === 0) return undefined;
  const named = differing
    .slice(0, MAX_DIFFERENCES)
    .map((name) => `${name} changed from ${shown(old[name])} to ${shown(found[name])}`);
  return [...named, ...(differing.length > MAX_DIFFERENCES ? [`${differing.length - MAX_DIFFERENCES} more`] : [])].join(
    ', ',
  );
}

function shown(value: Json | undefined): string {
  const text = value === undefined ? 'unset' : canonical(value);
  return text.length > MAX_VALUE_LENGTH ? `${text.slice(0, MAX_VALUE_LENGTH)}…` : text;
}
