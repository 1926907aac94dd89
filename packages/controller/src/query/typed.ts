import { showTime } from '@rolecall/protocol/show-value';
import { knownPaths } from '../store/fact-values/paths.ts';
import { choicesOf, type FactType, typeOf } from '../store/fact-values/types.ts';
import { isNetwork } from './address.ts';
import type { Comparison, Expression, Literal } from './expression.ts';
import { QueryError } from './query-error.ts';
import { amountOf, truthOf } from './units.ts';

const EXAMPLES = {
  size: 'a size, such as 512MiB or 64GB',
  duration: 'a duration, such as 90s, 12h or 30d',
  speed: 'a speed, such as 1000 (Mbit/s) or 10Gbit',
  number: 'a number without a unit',
} as const;

const ARCHITECTURES: Readonly<Record<string, string>> = { x86_64: 'amd64', 'x86-64': 'amd64', aarch64: 'arm64' };

/** Facts in which `*` is an ordinary character. */
const HAS_STARS = /^(certificates\.|ports\.address$|kernel\.commandLine$|users\.keys\.comment$)/;

const SEPARATORS: Readonly<Record<string, string>> = { 'mounts.options': ',', 'kernel.commandLine': ' ' };
/** The kernel lists these for each mount. Agents do not report the options of its file system. */
const MOUNT_FLAGS = 'ro rw nosuid nodev noexec noatime nodiratime relatime nosymfollow idmapped'.split(' ');

type Refuse = (problem: string, hint?: string) => never;

const isOrdering = (how: Comparison): boolean => how.startsWith('<') || how.startsWith('>');

/**
 * Converts every value in the expression to its fact's type. `list` is the path of the enclosing list.
 * @throws QueryError if a value or operator is invalid for its fact
 */
export function withTypes(query: string, expression: Expression, list?: string): Expression {
  switch (expression.is) {
    case 'all':
    case 'exists':
      return expression;
    case 'and':
    case 'or':
      return { ...expression, parts: expression.parts.map((part) => withTypes(query, part, list)) };
    case 'not':
      return { ...expression, part: withTypes(query, expression.part, list) };
    default: {
      const path = list === undefined ? expression.path : `${list}.${expression.path}`;
      const refuse: Refuse = (problem, hint) => {
        throw new QueryError(query, expression.column, problem, hint);
      };
      if (expression.is === 'in') {
        return { ...expression, values: expression.values.map((value) => typed(path, '=', value, refuse)) };
      }
      if (expression.is === 'compare')
        return { ...expression, value: typed(path, expression.how, expression.value, refuse) };
      if (expression.is === 'count' && amountOf(expression.value.text, 'number') === undefined) {
        refuse(`count(…) expects ${EXAMPLES.number}, got "${expression.value.text}"`);
      }
      return expression.part === undefined
        ? expression
        : { ...expression, part: withTypes(query, expression.part, path) };
    }
  }
}

function typed(path: string, how: Comparison, value: Literal, refuse: Refuse): Literal {
  const type = typeOf(path);
  if (type === 'any') return value;
  if (type === 'group') {
    const inner = [...knownPaths].filter((known) => known.startsWith(`${path}.`));
    refuse(`${path} is a group of facts and cannot be compared`, `use one of ${inner.join(', ') || `${path}.NAME`}`);
  }
  if (path === 'mounts.options') checkMountFlags(how, value.text, refuse);
  if (how === '~') return pattern(path, type, value, refuse);
  if (/[*?]/.test(value.text) && !HAS_STARS.test(path)) {
    refuse(`${how} does not expand the pattern "${value.text}"`, `use ${path} ~ "${value.text}"`);
  }
  if (isOrdering(how) && ['boolean', 'keyword', 'unit'].includes(type)) {
    refuse(`${path} cannot be compared with ${how}`, 'use =, != or in');
  }
  const unsuitable = (what: string): never => refuse(`invalid value "${value.text}" for ${path}: expected ${what}`);
  return { type, number: undefined, text: value.text, ...read(path, type, how, value.text, unsuitable) };
}

function checkMountFlags(how: Comparison, text: string, refuse: Refuse): void {
  const isFlag = (word: string) => MOUNT_FLAGS.some((flag) => (how === '~' ? flag.includes(word) : flag === word));
  const other = text.match(/[^,*?]+/g)?.find((word) => !isFlag(word));
  if (other !== undefined)
    refuse(`hosts do not report the mount option "${other}"`, `use one of ${MOUNT_FLAGS.join(', ')}`);
}

function pattern(path: string, type: FactType, { text }: Literal, refuse: Refuse): Literal {
  const isDigits = type === 'number' && /^[\d.*?]+$/.test(text);
  if (['size', 'duration', 'speed', 'boolean', 'number'].includes(type) && !isDigits) {
    refuse(`${path} is not text, so ~ cannot match it`, type === 'boolean' ? 'use =' : 'use =, < or >');
  }
  return { type, number: undefined, text: type === 'keyword' ? text.toLowerCase() : text };
}

function read(
  path: string,
  type: Exclude<FactType, 'any' | 'group'>,
  how: Comparison,
  text: string,
  unsuitable: (what: string) => never,
): Partial<Literal> {
  switch (type) {
    case 'size':
    case 'duration':
    case 'speed':
    case 'number':
      return { number: amountOf(text, type) ?? unsuitable(EXAMPLES[type]) };
    case 'boolean':
      return { number: truthOf(text) ?? unsuitable('true or false') };
    case 'version':
      return /^v?\d[\w.+:~^-]*$/.test(text)
        ? { text: text.replace(/^v/, '') }
        : unsuitable('a version, such as 9.8 or 1:9.2p1-2');
    case 'release':
      return /^\d/.test(text) || !isOrdering(how) ? {} : unsuitable('a version, such as 22.04');
    case 'time':
      return {
        text:
          timeOf(text) ??
          deadlineOf(path, how, text) ??
          unsuitable('a date or a time in UTC, such as 2027-02-01 or 2027-02-01T18:30'),
      };
    case 'address':
      // A host may be reached by name, and a port may listen on `*`.
      return isNetwork(text) || !/^[\d./]+$|:/.test(text) || isOrdering(how)
        ? {}
        : unsuitable('an address or a network, such as 10.0.0.5 or 10.0.0.0/24');
    case 'unit':
      return /\.(service|socket|scope)$/.test(text) ? {} : { text: `${text}.service` };
    case 'keyword': {
      const word = text.toLowerCase();
      const choices = choicesOf(path);
      if (choices?.includes(word) === false) unsuitable(`one of ${choices.join(', ')}`);
      return {
        text: path === 'os.architecture' && Object.hasOwn(ARCHITECTURES, word) ? (ARCHITECTURES[word] as string) : word,
      };
    }
    case 'text':
      return { separator: SEPARATORS[path] };
  }
}

/**
 * Reads `30d` as 30 days from now. `3m` could be meant as months, and for a time in the past, it would be unclear which
 * way `<` points.
 */
function deadlineOf(path: string, how: Comparison, text: string): string | undefined {
  const ms =
    path.endsWith('.expires') && isOrdering(how) && /[a-ln-z]$/i.test(text) ? amountOf(text, 'duration') : undefined;
  return ms === undefined ? undefined : timeOf(showTime(Date.now() + ms));
}

/** Normalises a time to ISO 8601, keeping the precision of the input. */
function timeOf(text: string): string | undefined {
  const parts = /^(\d{4})(?:-(\d\d?)(?:-(\d\d?)(?:[T ](\d\d?):(\d\d)(?::(\d\d))?Z?)?)?)?$/i.exec(text)?.slice(1);
  if (parts === undefined) return undefined;
  const separators = ['', '-', '-', 'T', ':', ':'];
  const iso = parts.map((part, at) => (part === undefined ? '' : `${separators[at]}${part.padStart(2, '0')}`)).join('');
  const date = new Date(`${iso}${'0000-01-01T00:00:00Z'.slice(iso.length)}`);
  return !Number.isNaN(date.getTime()) && date.toISOString().startsWith(iso) ? iso : undefined;
}
