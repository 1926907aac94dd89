import { nearestFirst } from '@rolecall/protocol';
import { argvFor } from '@rolecall/protocol/shell-line';
import { kinds } from '@rolecall/roles/declare';
import { moduleReplacement, optionAdvice } from './ansible-habits.ts';
import { isArgv } from './find-warnings.ts';
import type { Diagnostic } from './finding.ts';
import type { Project } from './project.ts';
import { closest, is, nameOf, type SyntaxNode, stringOf } from './syntax.ts';

/** A type error in a call to the SDK. */
interface Mistake {
  readonly project: Project;
  readonly error: Diagnostic;
  readonly node: SyntaxNode;
  readonly call: SyntaxNode;
  readonly callee: string;
  /** Set if the call declares a resource. */
  readonly kind: string | undefined;
  /** The property whose name the error points to. */
  readonly property: SyntaxNode | undefined;
}

// TypeScript's error codes.
const UNKNOWN_NAME = [2304, 2305, 2552, 2724];
const UNKNOWN_PROPERTY = [2353, 2561];
const WRONG_TYPE = [2322, 2345, 2375, 2379, 2559, 2739, 2740, 2741];
const ARGUMENT_COUNT = 2554;
const NOT_CALLABLE = 2349;
const NO_OVERLOAD = 2769;

const SDK_CALL = /^(define(Role|Site|Runbook)|job|check|afterRemoval|(act|ask|step)\.\w+|[\w$.]+\.on)$/;
const MAX_LISTED = 20;
const RETURN_ARRAY = "must be a function that returns an array, as in `() => [pkg('nginx')]`";

/** Returns the first call in the example of a built-in kind, on one line. */
function exampleOf(kind: string): string | undefined {
  const example = Object.values(kinds).find((known) => known.kind === kind)?.example;
  return example
    ?.split(/\n+(?=\w)/)[0]
    ?.replace(/\s+/g, ' ')
    .replace(/, ([}\]])/g, ' $1');
}

async function unknownOption({ project, error, call, callee, kind, property }: Mistake): Promise<string | undefined> {
  if (property === undefined || !UNKNOWN_PROPERTY.includes(error.code)) return undefined;
  const [name, object] = [nameOf(property), property.parent];
  const isNested = object?.parent !== call;
  const noun = callee.endsWith('.on') && object === call.children[2] ? 'parameter' : 'option';
  const owner = isNested ? `\`${nameOf(closest(object, 'PropertyAssignment'))}\` in ${callee}()` : `${callee}()`;
  const problem = `${owner} has no ${noun} '${name}'`;
  const value = stringOf(property.children[1]) ?? '';
  const advice = optionAdvice(kind ?? callee.replace(/.*\./, ''), name, value, kind !== undefined && !isNested);
  if (advice !== undefined) return `${problem}. ${advice}`;
  const suggestion = /Did you mean .*\?$/.exec(error.text)?.[0];
  if (suggestion !== undefined) return `${problem}. ${suggestion}`;
  const known = (await project.expectedProperties(object)).map((expected) => expected.name);
  const listed = nearestFirst(known, name).slice(0, MAX_LISTED).join(', ');
  return known.length === 0 ? problem : `${problem}. It accepts ${listed}${known.length > MAX_LISTED ? ', …' : ''}`;
}

async function missingOption({ project, error, node, call, callee }: Mistake): Promise<string | undefined> {
  if (error.code === ARGUMENT_COUNT && callee.endsWith('.on') && call.children.length < 3)
    return `${callee}() needs the hosts, then the role's required parameters: ${callee}(['web-1'], { … })`;
  if (!WRONG_TYPE.includes(error.code) || !is(node, 'ObjectLiteralExpression') || node.parent !== call)
    return undefined;
  // A spread may supply any property.
  if (node.children.some(({ text }) => text.startsWith('...'))) return undefined;
  if (node === call.children[1] && !callee.startsWith('define')) return undefined;
  const given = node.children.map(nameOf);
  const missing = (await project.expectedProperties(node)).filter(
    ({ name, isRequired }) => isRequired && !given.includes(name),
  );
  return missing.length === 0 ? undefined : `${callee}() needs ${missing.map(({ name }) => `'${name}'`).join(', ')}`;
}

async function wrongArguments({ project, error, node, call, callee, kind }: Mistake): Promise<string | undefined> {
  if (kind === undefined) return undefined;
  if (error.code !== ARGUMENT_COUNT && !(WRONG_TYPE.includes(error.code) && node.parent === call)) return undefined;
  const [, first, second] = call.children;
  const line = stringOf(second ?? first);
  if (kind === 'command' && line !== undefined)
    return `${callee}() takes a name, then the program in \`argv\`. Write ${callee}(${first?.text}, { argv: ${argvFor(line)} })`;
  const isList = (await project.typeOf(first)).endsWith(']');
  if ((isList && kind !== 'command') || (kind === 'package' && second !== undefined && line !== undefined)) {
    const list = isList
      ? first?.text
      : `[${call.children
          .slice(1)
          .map(({ text }) => text)
          .join(', ')}]`;
    const shown = /^.{1,80}$/.test(list ?? '') ? list : 'names';
    return `${callee}() declares one ${kind}. Write ...${shown}.map((name) => ${callee}(name${isList && second ? ', { … }' : ''}))`;
  }
  // The compiler gives a better message for a name that may be undefined, or about one wrong option among many.
  const isMisplaced = node === first ? is(node, 'ObjectLiteralExpression') || isList : line !== undefined;
  if (error.code !== ARGUMENT_COUNT && !isMisplaced) return undefined;
  return `${callee}() takes a string, then its options, as in ${exampleOf(kind) ?? `${callee}('name', { … })`}`;
}

async function wrongValue({ project, error, node, callee, property }: Mistake): Promise<string | undefined> {
  const value = property === undefined ? node : property.children.at(-1);
  if (value === undefined || !WRONG_TYPE.includes(error.code) || is(property, 'MethodDeclaration')) return undefined;
  const subject = property === undefined ? `${callee}()` : `\`${nameOf(property)}\``;
  const text = stringOf(value);
  if (text !== undefined && (await isArgv(project, value)))
    return `${subject} takes an array, because no shell is used. Write ${argvFor(text)}`;
  if (property === undefined) return undefined;
  const expected = (await project.expectedType(value))
    .replace(/^NonNullable<(.*)>$/, '$1')
    .replace(/^Later<(.*)>$/, '$1');
  if (text !== undefined && /^boolean( \| Ref<.*)?$/.test(expected))
    return `${subject} must be true or false, without quotes`;
  if (text !== undefined && /^number( \| Ref<.*)?$/.test(expected))
    return `${subject} must be a number, without quotes`;
  if (!expected.endsWith('[]') || expected.includes('=>')) return undefined;
  if (!/^(string$|"|\d|number$|Declared<[^ ]*>$)/.test(await project.typeOf(value))) return undefined;
  const items = /^'[\w-]+(, ?[\w-]+)+'$/.test(value.text) ? value.text.replace(/, ?/g, "', '") : value.text;
  return `${subject} takes an array. Write [${/^.{1,80}$/.test(items) ? items : '…'}]`;
}

function wrongDefinition({ error, node, callee, property }: Mistake): string | undefined {
  if (!callee.startsWith('define')) return undefined;
  if (/type '(\$?Zod(Object|Type)|SomeType)[^']*'(\.|:.*)$/.test(error.text) && !error.text.includes("on type '"))
    return 'parameters are declared with a schema, as in z.object({ port: z.number().default(80) })';
  if (!WRONG_TYPE.includes(error.code)) return undefined;
  const enclosing = closest(node, 'PropertyAssignment');
  if (nameOf(enclosing) === 'hosts' && is(enclosing?.children[1], 'ArrayLiteralExpression', 'StringLiteral'))
    return "`hosts` is an object with a key for each host, as in `hosts: { 'web-1': {} }`";
  const isListing = /^(resources|stage|drain|undrain)$/.test(nameOf(property));
  return isListing ? `\`${nameOf(property)}\` ${RETURN_ARRAY}` : undefined;
}

const chainOf = (error: Diagnostic): readonly Diagnostic[] => [error, ...(error.messageChain ?? []).flatMap(chainOf)];

/** Explains an item that does not belong in an array of resources. */
function wrongItem(error: Diagnostic, node: SyntaxNode): string | undefined {
  const text = chainOf(error)
    .map((cause) => cause.text)
    .join('\n');
  if (text.startsWith("Argument of type 'KindFunction<") && nameOf(node.parent).endsWith('.map'))
    return `map() would pass the index as the options. Write .map((name) => ${node.text}(name))`;
  if (/^Type '[^']*Declared<[^']*\]' is (missing .*|not assignable to) type 'Declared<string>'/m.test(text))
    return 'an array of resources cannot contain another array. Put `...` before the inner one';
  if (/^Type '(boolean|false|undefined|null)\b[^']*' is not assignable to type 'Declared<string>'/m.test(text))
    return 'an array of resources can only contain resources. For an optional one, write `...(condition ? [resource] : [])`';
  if (/^Type 'Declared<[^']*>' is missing .* type 'readonly Declared<string>\[\]'/m.test(text))
    return 'expected an array of resources. Put the resource in square brackets';
  if (!/(not assignable to|does not exist in) type 'Declared<string>'/.test(error.text)) return undefined;
  if (nameOf(node) === 'template') return `template() returns text. Write ${moduleReplacement('template')}`;
  return "expected a resource, which is a call such as pkg('nginx')";
}

function unknownName({ code, text }: Diagnostic, name: string): string | undefined {
  if (!UNKNOWN_NAME.includes(code) || !/^Cannot find name|@rolecall\/roles/.test(text)) return undefined;
  if (name === 'pkg' || name === 'template' || (name !== 'package' && Object.hasOwn(kinds, name)))
    return `${name}() is not imported. Add it to the import from '@rolecall/roles'`;
  const replacement = moduleReplacement(name);
  return replacement && `there is no ${name}(). Use ${replacement}`;
}

/** Rewords a type error that comes from a common mistake with the SDK. Returns undefined for any other error. */
export async function explain(project: Project, reported: Diagnostic): Promise<string | undefined> {
  const nodes = reported.fileName === undefined ? [] : await project.nodesOf(reported.fileName);
  const starting = nodes.filter(({ start }) => start === reported.pos);
  const node = starting.findLast(({ start, text }) => start + text.length === reported.end) ?? starting.at(-1);
  if (node === undefined) return undefined;
  const error = (reported.code === NO_OVERLOAD ? chainOf(reported).at(-1) : undefined) ?? reported;
  const call = closest(node.parent, 'CallExpression');
  const callee = nameOf(call);
  const isFunction = call?.children[0] === node || error.text.includes('exported member');
  const general = (isFunction ? unknownName(error, node.text) : undefined) ?? wrongItem(error, node);
  if (general !== undefined || call === undefined) return general;
  const type = await project.typeOf(call.children[0]);
  if (error.code === NOT_CALLABLE && type.startsWith('Role<'))
    return `${callee} is a role. Write ${callee}.on(hosts, params)`;
  if (callee === 'template' && error.code === ARGUMENT_COUNT)
    return `template() takes a file and its values, and returns text. Write ${moduleReplacement(callee)}`;
  const kind = /^KindFunction<\w+<"([\w.-]+)"/.exec(type)?.[1];
  if (kind === undefined && !SDK_CALL.test(callee)) return undefined;
  const isName = is(node.parent?.parent, 'ObjectLiteralExpression') && node.parent?.children[0] === node;
  const mistake = { project, error, node, call, callee, kind, property: isName ? node.parent : undefined };
  for (const rule of [wrongDefinition, unknownOption, missingOption, wrongArguments, wrongValue]) {
    const message = await rule(mistake);
    if (message !== undefined) return message;
  }
  return undefined;
}
