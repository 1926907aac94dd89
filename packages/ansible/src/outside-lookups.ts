import { createHash } from 'node:crypto';
import { JinjaError } from './jinja/error.ts';
import type { Dict } from './jinja/values.ts';
import type { Variables } from './variables.ts';

/** A lookup that may need more than the project, such as the environment of the machine that runs Ansible. */
export interface LookupCall {
  readonly name: string;
  readonly terms: readonly unknown[];
  readonly named: Dict;
}

/** Returns the play variable in which the conversion has stored the results of a call. */
export function lookupVariable({ name, terms, named }: LookupCall): string {
  const hash = createHash('sha256')
    .update(JSON.stringify([terms, named]))
    .digest('hex');
  return `rolecall_${name.replace(/.*\./, '')}_${hash.slice(0, 16)}`;
}

/** Returns the stored results of a call, if there are any. */
export function replayLookup(
  call: LookupCall,
  variables: Variables,
  isDirect: boolean,
): readonly unknown[] | undefined {
  const results = variables.get(lookupVariable(call)) as readonly unknown[] | undefined;
  if (results !== undefined || !(call.name === 'password' || (isDirect && call.name === 'env'))) return results;
  throw new JinjaError('unsupported', `the \`${call.name}\` lookup is not available with these arguments`);
}
