import { copyOf } from '../jinja/differences.ts';
import { JinjaError } from '../jinja/error.ts';
import { readExpression } from '../jinja/read-template.ts';
import { assertKnown, type Dict, isDict, isEqual, isList, omit, textOf } from '../jinja/values.ts';
import { factValue, type Variables } from '../variables.ts';

/** The fact that records what `add_host` and `group_by` have added. */
export const ADDED = 'rolecall_inventory';

/** Rejects undefined parts of a value, and removes the entries that are `omit`. */
export function complete(value: unknown): unknown {
  assertKnown(value);
  if (isList(value)) return copyOf(value, value.filter((item) => item !== omit).map(complete));
  if (!isDict(value) || value === omit) return value;
  return Object.fromEntries(
    Object.entries(value).flatMap(([key, item]) => (item === omit ? [] : [[key, complete(item)]])),
  );
}

/** Unlike the other actions, it takes unevaluated arguments. */
export function assertion({ that, fail_msg: message, msg = message, success_msg }: Dict, variables: Variables): Dict {
  const failed = (that as readonly string[]).find((condition) => !variables.holds(condition));
  if (failed === undefined) return { msg: variables.fill(success_msg ?? 'All assertions passed') };
  return {
    failed: true,
    assertion: failed,
    evaluated_to: false,
    msg: complete(variables.fill(msg ?? 'Assertion failed')),
  };
}

function shownValue(expression: string, variables: Variables): unknown {
  try {
    return complete(variables.compute(readExpression(expression)));
  } catch (error) {
    if (!(error instanceof JinjaError) || error.code !== 'undefined') throw error;
    return variables.minorVersion >= 19 ? `<< error 1 - ${messageOf(error)} >>` : 'VARIABLE IS NOT DEFINED!';
  }
}

/** Ansible quotes the name of an undefined variable, and playbooks search for that. */
export const messageOf = ({ message }: JinjaError): string =>
  message
    .replace(/^\w+(?= is undefined$)/, "'$&'")
    .replace(/^the value\.(\w+)\S* is undefined$/, "the value has no attribute '$1'");

/** Returns true if the entry is new. */
function add(entry: unknown, facts: Record<string, unknown>): boolean {
  const added = (facts[ADDED] ?? []) as readonly unknown[];
  facts[ADDED] = [...added, entry];
  return !added.some((other) => isEqual(other, entry));
}

type Action = (args: Dict, variables: Variables, facts: Record<string, unknown>) => Dict;

/** The action plugins that only work on variables. */
export const ACTIONS: Readonly<Record<string, Action>> = {
  fail: ({ msg }) => ({ failed: true, msg: msg ?? 'Failed as requested from task' }),
  debug({ msg, var: name, verbosity = 0 }, variables) {
    if (msg !== undefined && name !== undefined)
      return { failed: true, msg: 'parameters are mutually exclusive: msg|var' };
    if (Number(verbosity) > 0) return { skipped: true, skipped_reason: 'Verbosity threshold not met.' };
    if (name) return { [textOf(name)]: shownValue(textOf(name), variables) };
    return { msg: msg === undefined ? 'Hello world!' : msg };
  },
  set_fact(args, variables) {
    const entries = Object.entries(args).map(
      ([key, value]) => [textOf(variables.fill(key)), factValue(value, variables.minorVersion < 19)] as const,
    );
    const invalid = entries.find(([name]) => !/^(?!(True|False|None|true|false|none|not)$)[A-Za-z_]\w*$/.test(name));
    if (invalid !== undefined) return { failed: true, msg: `Invalid variable name '${invalid[0]}'.` };
    return { ansible_facts: Object.fromEntries(entries) };
  },
  // These two are only converted if nothing depends on the inventory afterwards.
  group_by({ key }, _, facts) {
    const group = textOf(key).replaceAll(' ', '-');
    return { changed: add(group, facts), add_group: group, parent_groups: ['all'] };
  },
  add_host({ name, groups = [], ...host_vars }, _, facts) {
    const host = { host_name: name, groups: isList(groups) ? groups : textOf(groups).split(/\s*,\s*/), host_vars };
    const isNew = [null, ...host.groups, ...Object.entries(host_vars)].map((part) => add([name, part], facts));
    return { changed: isNew.includes(true), add_host: host };
  },
};
