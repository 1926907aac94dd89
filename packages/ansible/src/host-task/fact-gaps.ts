import { JinjaError } from '../jinja/error.ts';
import { asItem } from '../jinja/names.ts';
import type { Expression, Part } from '../jinja/nodes.ts';
import { INEXACT_FACTS } from '../missing-variables.ts';
import { Recorded } from '../recorded.ts';
import type { Variables } from '../variables.ts';

const isNamed = (node: Expression, name: string): boolean => node.is === 'name' && node.name === name;

/** Returns true for a dictionary of which the host only gets a part. */
function isPartial(node: Expression, variables: Variables): boolean {
  if (node.is === 'item' || node.is === 'attribute') return isNamed(node.of, 'hostvars');
  // After `setup`, the host has all its own facts. It has the date in any case.
  return (
    isNamed(node, 'ansible_facts') &&
    !INEXACT_FACTS.some((name) => name !== 'ansible_date_time' && variables.raw(name) instanceof Recorded)
  );
}

function needsWhole(given: Expression | Part, variables: Variables): boolean {
  if (given.is === 'print') return isPartial(given.value, variables);
  const node = asItem(given as Expression);
  if (node.is === 'filter') return !/^d(efault)?$/.test(node.name) && isPartial(node.of, variables);
  if (node.is === 'attribute') return /^(items|values)$/.test(node.name) && isPartial(node.of, variables);
  if (node.is !== 'item' || node.key.is === 'literal' || !isPartial(node.of, variables)) return false;
  try {
    variables.compute(isNamed(node.of, 'ansible_facts') ? node : node.key);
    return false;
  } catch (error) {
    if (!(error instanceof JinjaError)) throw error;
    // The key may be a variable of the template itself.
    return error.code !== 'undefined';
  }
}

/** Returns the `x[key]` in `x[key].ipv4`. Whatever the key is, only an interface has that member, and the host has them all. */
function interfaceIn(given: Expression): Expression | undefined {
  const node = asItem(given);
  if (node.is !== 'item' && node.is !== 'attribute') return undefined;
  const member = node.is === 'attribute' ? node.name : node.key.is === 'literal' && node.key.value;
  return /^ipv[46]$/.test(String(member)) && node.of.is === 'item' ? node.of : undefined;
}

/** Returns an error message if parsed Jinja could take a fact that the host lacks for an undefined one. */
export function factGap(node: unknown, variables: Variables): string | undefined {
  if (typeof node !== 'object' || node === null) return undefined;
  if (needsWhole(node as Expression, variables))
    return 'the host only has the members of `ansible_facts` and `hostvars` that a task names';
  return Object.values(interfaceIn(node as Expression) ?? node)
    .map((child) => factGap(child, variables))
    .find(Boolean);
}
