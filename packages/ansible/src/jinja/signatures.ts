import type { Applied } from './engine.ts';
import { JinjaError } from './error.ts';

/**
 * The parameters that we implement, in order. Those after `*` can only be named, and `...` stands for any number of
 * positional arguments. A filter or test that is not listed takes no named arguments.
 */
const SIGNATURES: Readonly<Record<string, string>> = {
  b64decode: '',
  b64encode: '',
  batch: 'linecount fill_with',
  center: 'width',
  combine: '... recursive list_merge',
  comment: 'style * decoration prefix prefix_count postfix postfix_count beginning end newline',
  d: 'default_value boolean',
  default: 'default_value boolean',
  dict2items: 'key_name value_name',
  dictsort: 'case_sensitive by reverse',
  extract: 'container morekeys',
  falsy: '',
  filesizeformat: 'binary',
  flatten: 'levels skip_nulls',
  float: 'default',
  groupby: 'attribute',
  hash: 'hashtype',
  human_readable: 'isbits unit',
  human_to_bytes: 'default_unit',
  indent: 'width first blank',
  int: 'default base',
  items2dict: 'key_name value_name',
  join: 'd attribute',
  log: 'base',
  mandatory: 'msg',
  match: 'pattern ignorecase multiline',
  max: '* attribute',
  min: '* attribute',
  random: 'start step seed',
  regex: 'pattern ignorecase multiline',
  regex_escape: '',
  regex_findall: 'regex multiline ignorecase',
  regex_replace: 'pattern replacement ignorecase multiline',
  regex_search: '... ignorecase multiline',
  rekey_on_member: 'key duplicates',
  relpath: 'start',
  replace: 'old new count',
  root: 'base',
  round: 'precision method',
  search: 'pattern ignorecase multiline',
  shuffle: 'seed',
  slice: 'slices fill_with',
  sort: 'reverse case_sensitive attribute',
  split: 'sep maxsplit',
  subelements: 'subelements skip_missing',
  sum: 'attribute start',
  ternary: 'true_val false_val none_val',
  to_json: '* indent sort_keys',
  to_nice_json: 'indent sort_keys',
  to_nice_yaml: 'indent * sort_keys width',
  to_uuid: 'namespace',
  to_yaml: '* indent sort_keys width default_flow_style',
  tojson: 'indent',
  trim: 'chars',
  truncate: 'length killwords end leeway',
  truthy: '',
  unique: 'case_sensitive attribute',
  urlsplit: 'query',
  version: 'version operator strict',
  version_compare: 'version operator strict',
  wordwrap: 'width break_long_words',
  xmlattr: 'autospace',
  zip_longest: '... fillvalue',
};

/** These pass their arguments on, or only run on a host. */
const UNCHECKED = /^(map|select|reject|selectattr|rejectattr|format|password_hash|strftime|to_datetime)$/;

function signatureOf(name: string): { readonly parameters: readonly string[]; readonly ordered: readonly string[] } {
  const parameters = (Object.hasOwn(SIGNATURES, name) ? String(SIGNATURES[name]) : '...').split(' ').filter(Boolean);
  const end = parameters.findIndex((parameter) => parameter === '*' || parameter === '...');
  return { parameters, ordered: end === -1 ? parameters : parameters.slice(0, end) };
}

/** Returns an error message if a built-in filter or test is called with an argument that we do not implement. */
export function argumentError(name: string, positionalCount: number, names: readonly string[]): string | undefined {
  if (UNCHECKED.test(name)) return undefined;
  const { parameters, ordered } = signatureOf(name);
  const isTooLong = !parameters.includes('...') && positionalCount > ordered.length;
  const unknown = isTooLong ? ordered.length + 1 : names.find((key) => !parameters.includes(key));
  return unknown === undefined ? undefined : `argument ${unknown} of ${name} is not supported`;
}

function bound(name: string, implementation: Applied): Applied {
  const { ordered } = signatureOf(name);
  return (value, positional, named, engine) => {
    const error = argumentError(name, positional.length, Object.keys(named));
    if (error !== undefined) throw new JinjaError('unsupported', error);
    if (name === 'to_yaml' && named.default_flow_style === true)
      throw new JinjaError('unsupported', 'default_flow_style=true of to_yaml is not supported');
    // Implementations read some parameters by position and others by name.
    const all = {
      ...Object.fromEntries(ordered.slice(0, positional.length).map((key, i) => [key, positional[i]])),
      ...named,
    };
    const count = ordered.findLastIndex((key) => Object.hasOwn(all, key)) + 1;
    return implementation(
      value,
      count === 0 ? positional : ordered.slice(0, count).map((key) => all[key]),
      all,
      engine,
    );
  };
}

/** Makes filters or tests take their arguments by position or name, and reject unsupported arguments. */
export const withSignatures = (all: Readonly<Record<string, Applied>>): Readonly<Record<string, Applied>> =>
  Object.fromEntries(Object.entries(all).map(([name, own]) => [name, UNCHECKED.test(name) ? own : bound(name, own)]));
