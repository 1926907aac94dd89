import { namesIn, namesInTexts } from '../jinja/names.ts';
import { Float, isDict, isList } from '../jinja/values.ts';
import type { Code } from './code.ts';
import { conditionCode } from './condition-code.ts';
import type { Context, Place } from './context.ts';
import { dataCode, key, literal, valueCode } from './expression.ts';
import { entryPointOf } from './included-files.ts';
import { isYes } from './keywords.ts';
import { conditionsOf } from './names.ts';
import { CONFIRMED, promptOf } from './prompts.ts';
import type { Entry } from './read-task.ts';

/** Generates the code for a task. Returns the reason if the task can't be converted. */
type Write = (given: Entry, code: Code, place: Place, context: Context) => string | undefined;

const included: Write = (params, code, { name, locals }, { functionOf, choices }) => {
  const unsupported = Object.keys(params).find((param) => !['file', '_raw_params', 'apply'].includes(param));
  if (unsupported !== undefined) return `\`${unsupported}\``;
  const file = String(params.file ?? params._raw_params ?? '')
    .trim()
    .replace(/^\{\{\s*(role_path\s*\}\}\/tasks|playbook_dir\s*\}\})\//, '');
  if (file === '') return 'no file specified';
  if (/\s\w+=/.test(file.replace(/\{\{.*?\}\}/g, ''))) return 'variables after the file name';
  if (/\{\{/.test(file)) {
    const found = choices(file, name);
    if (found === undefined) return `no files match ${file}`;
    const all = Object.entries(found).map(([fileName, functionName]) => `${literal(fileName)}: ${functionName}`);
    code.line(`t.include_tasks({ ${all.join(', ')} }, ${valueCode(file, locals)});`);
    return undefined;
  }
  const functionName = functionOf(file, name);
  if (functionName === undefined) return `file ${file} not found`;
  code.line(`${functionName}(t, vars);`);
  return undefined;
};

const includedRole =
  (isStatic: boolean): Write =>
  ({ name: given, role: alias, tasks_from: from, public: isPublic = isStatic, ...rest }, code, _place, context) => {
    const name = String(given ?? alias ?? '');
    const { apply: _, rolespec_validate: __, allow_duplicates: repeats = true, ...others } = rest;
    const [unsupported] = Object.keys(others);
    if (unsupported !== undefined) return `\`${unsupported}\``;
    if (isStatic && !isYes(isPublic)) return '`public: false`';
    if (repeats !== true) return '`allow_duplicates`';
    if (/\{\{/.test(`${name}${from}${isPublic}`)) return 'the role or its task file is chosen by a variable';
    const own = context.ownFunction(name, entryPointOf(from));
    if (own !== undefined) {
      code.line(`${own}(t, vars);`);
      return undefined;
    }
    const role = context.roleOf(name);
    if (role === undefined) return `role ${name} was not found`;
    const options = {
      ...(from === undefined || entryPointOf(from) === 'main' ? {} : { tasks_from: entryPointOf(from) }),
      ...(isYes(isPublic) && !isStatic ? { public: true } : {}),
    };
    code.line(
      `t.${isStatic ? 'import_role' : 'include_role'}(${role}${Object.keys(options).length === 0 ? '' : `, ${dataCode(options)}`});`,
    );
    return undefined;
  };

/** Returns true if a value has a part whose type depends on how Ansible evaluates it, so that it must stay Jinja. */
const mayBeNumber = (value: unknown): boolean =>
  isList(value) || isDict(value)
    ? Object.values(value).some(mayBeNumber)
    : value instanceof Float || /^\{\{((?!\}\}).)*\}\}$/s.test(String(value));

const HARMLESS = ['flush_handlers', 'noop', 'reset_connection'];

const GUARDED = 'it depends on a condition that only the host can evaluate';

/** Code generators for the modules that control a playbook's flow and variables. */
export const LANGUAGE: Readonly<Record<string, Write>> = {
  include_tasks: included,
  import_tasks: included,
  include: included,
  include_role: includedRole(false),
  import_role: includedRole(true),
  include_vars({ file, _raw_params: path = file, name, ...others }, code, { locals, isGuarded }) {
    const [unsupported] = Object.keys(others);
    if (unsupported !== undefined) return `\`${unsupported}\``;
    if (isGuarded) return GUARDED;
    code.line(`t.include_vars(${valueCode(path, locals)}${name === undefined ? '' : `, ${valueCode(name, locals)}`});`);
    return undefined;
  },
  set_fact(params, code, { locals, isGuarded }, { usage }) {
    if (isGuarded) return GUARDED;
    const { cacheable: _, ...values } = params;
    // Values that depend on the host are kept verbatim and evaluated when they are used.
    const entries = Object.entries(values).map(([name, value]) => {
      const isOnHost = namesInTexts(value).some((variable) => locals.onHost.has(variable));
      const property = name.includes('{{') ? `[String(${valueCode(name, locals)})]` : key(name);
      // Data is evaluated only once, and the code of a direct run need not be readable.
      return [
        property,
        usage.defer || isOnHost || mayBeNumber(value) ? dataCode(value) : valueCode(value, locals),
      ] as const;
    });
    code.call('t.set_fact', [entries]);
    return undefined;
  },
  fail(params, code, { locals }) {
    code.line(`t.fail(${valueCode(params.msg ?? 'failed as requested by the task', locals)});`);
    return undefined;
  },
  assert(params, code, { locals }) {
    const message = valueCode(params.fail_msg ?? params.msg ?? 'assertion failed', locals);
    for (const { text, node } of conditionsOf(params.that)) {
      const isOnHost = namesIn(node).some((variable) => locals.onHost.has(variable));
      if (isOnHost) code.line(`t.when(${literal(`not (${text})`)}, () => t.fail(${message}));`);
      else
        code.line(
          `if (${conditionCode({ is: 'not', of: node }, locals) ?? `!t.is(${literal(text)})`}) t.fail(${message});`,
        );
    }
    return undefined;
  },
  pause(given, code, { locals }) {
    const [{ seconds, minutes }, prompt] = [given, promptOf(given)];
    if (prompt !== undefined) {
      const isConfirmed = `t.contains(t.get('${CONFIRMED}', []), '${prompt.id}')`;
      code.line(`if (!${isConfirmed}) t.fail(${valueCode(prompt.message, locals)});`);
      return undefined;
    }
    const time = valueCode(seconds === undefined ? `${minutes}m` : seconds, locals);
    code.line(`t.command('pause', { argv: ['sleep', ${time}] }, { changed_when: false });`);
    return undefined;
  },
  meta(params, code, { isGuarded }, { usage: { plan } }) {
    const action = String(params._raw_params ?? '').trim();
    if (action === 'flush_handlers' && isGuarded) return GUARDED;
    if (action === 'flush_handlers') code.line('t.flush_handlers();');
    if (plan?.isExact && /^end_(host|play)$/.test(action)) {
      const affectsOthers = action === 'end_play' || plan.flow.dependsOnActiveHosts;
      code.line(`t.endHost(${affectsOthers ? dataCode({ affectsOthers }) : ''});`);
      return undefined;
    }
    return HARMLESS.includes(action) ? undefined : action;
  },
};
