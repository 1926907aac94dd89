import { posix } from 'node:path';
import { JinjaError } from './jinja/error.ts';
import { listFilters } from './jinja/filters/lists.ts';
import { ansibleEngine } from './jinja/index.ts';
import { assertKnown, isDict, isList, itemsOf, textOf } from './jinja/values.ts';
import { globPattern, PLAYBOOK } from './project.ts';
import type { RoleAssets } from './role-assets.ts';
import { sequence } from './sequence.ts';
import { parseLiteral } from './templated-types.ts';

type Files = Pick<RoleAssets, 'files' | 'variables' | 'project'> & {
  /** The directory next to the playbook that `with_first_found` searches. Default: `files`. */
  readonly folder?: string | undefined;
};

export const NO_FILES: Files = { files: () => [], variables: {} };

const engine = ansibleEngine();
const applyFilter = (name: string, value: unknown, ...args: readonly unknown[]): readonly unknown[] =>
  listFilters[name]?.(value, args, {}, engine) as readonly unknown[];

const listOf = (value: unknown): readonly unknown[] => (isList(value) ? value : [value]);

/** `with_items` flattens one level. */
const flattenOnce = (value: unknown): readonly unknown[] => listOf(value).flat();

function entriesOf(value: unknown): readonly unknown[] {
  assertKnown(value);
  if (!isDict(value)) throw new JinjaError('value', '`with_dict` requires a dictionary');
  return Object.entries(value).map(([key, item]) => ({ key, value: item }));
}

/** Returns the items of `loop`. A string such as `['a', 'b']` from `-e` or an INI inventory counts as a list. */
export function loopItems(over: unknown, isLegacy: boolean): readonly unknown[] {
  if (isLegacy) return isDict(over) ? Object.entries(over) : itemsOf(over);
  assertKnown(over);
  const items = typeof over === 'string' ? parseLiteral(over) : over;
  if (!isList(items)) throw new JinjaError('value', '`loop` requires a list');
  return items;
}

/** Makes a path such as `{{ role_path }}/vars/os/Debian.yml` relative to its directory in the role. */
const withinRole = (path: string): string =>
  posix
    .normalize(path)
    .replace(/^(\.\.\/)+/, '')
    .replace(/^(\/roles\/[^/]+\/)?((templates|files|tasks|vars)\/)?/, '');

/** Returns the first of several files that exists in the role, or next to the playbook. */
function firstFound(over: unknown, assets: Files, isLegacy: boolean): readonly unknown[] {
  const { files, variables, project, folder: subfolder = 'files' } = assets;
  const options = isDict(over) ? over : isList(over) && isDict(over[0]) ? over[0] : undefined;
  const names = (options === undefined ? flattenOnce(over) : itemsOf(options.files ?? [])).map(textOf);
  const all = ['templates', 'files', 'tasks'].flatMap(files).map((name) => name.replace(/^[^/]*\//, ''));
  const folders = options?.paths === undefined ? [] : listOf(options.paths).map(textOf);
  const candidates = isLegacy
    ? names.flatMap((name) => [...folders.map((folder) => `${folder}/${name}`), name])
    : [...folders.flatMap((folder) => names.map((name) => `${folder}/${name}`)), ...names];
  for (const path of candidates) {
    const [name, normal] = [withinRole(path), posix.normalize(path)];
    if (project !== undefined && normal.startsWith(`${PLAYBOOK}/`) && project.kindOf(normal) === 'file')
      return [normal];
    // A file of variables often has the same name as a file of tasks.
    if (
      (all.includes(name) && (isLegacy || !/^(\/roles\/[^/]+\/|\.\.\/)?vars\//.test(normal))) ||
      Object.hasOwn(variables, name)
    )
      return [name];
    const isSearched = !/^[/~]/.test(path) && (folders.length === 0 || !names.includes(path));
    const places = (isSearched && project?.placesOf(subfolder, path)) || [];
    const found = places.find((place) => project?.knows(place) && project.kindOf(place) === 'file');
    if (found !== undefined) return [posix.normalize(found)];
  }
  if (options?.skip === true) return [];
  throw new JinjaError('value', `none of these files exist: ${names.join(', ')}`);
}

function matching(patterns: readonly unknown[], { files, project }: Files, isLegacy: boolean): readonly unknown[] {
  const all = files('files').map((name) => name.replace(/^files\//, ''));
  return patterns.flatMap((pattern) => {
    const path = project === undefined ? textOf(pattern) : textOf(pattern).replace(/^(\/roles\/[^/]+\/)?files\//, '');
    const among = (names: readonly string[], glob: string) => {
      const parts = glob.split('/').map(globPattern);
      const matches = (segments: readonly string[]) =>
        segments.length === parts.length && segments.every((segment, i) => parts[i]?.test(segment));
      return names.filter((name) => matches(name.split('/')));
    };
    // Earlier imports only knew `*`, and files/.
    const inFiles = among(all, isLegacy ? path.replace(/[?[]/g, '[$&]') : path);
    const own =
      isLegacy || inFiles.length > 0
        ? inFiles
        : among(files('templates'), path.replace(/^(\/roles\/[^/]+|\.\.)\//, ''));
    return own.length > 0 || project === undefined || textOf(pattern).startsWith('/roles/')
      ? own
      : project.glob(textOf(pattern));
  });
}

/** The `with_*` loops that `itemsFor` supports. */
export const LOOP_NAMES: readonly string[] =
  'items list flattened dict indexed_items nested cartesian together subelements sequence first_found fileglob'.split(
    ' ',
  );

/** Returns the short name of a lookup if it only rearranges its arguments, so that a host can run it too. */
export function listLookup(type: unknown): string | undefined {
  const name = String(type).replace(/^(ansible\.builtin|community\.general)\./, '');
  return /^(items|list|flattened|dict|indexed_items|nested|cartesian|together|subelements)$/.test(name)
    ? name
    : undefined;
}

/** Runs a lookup that `listLookup` has named. */
export function lookUpList(name: string, terms: readonly unknown[]): readonly unknown[] {
  for (const term of terms) assertKnown(term);
  const items = itemsFor(`with_${name}`, terms, NO_FILES);
  return name === 'together' ? items.map(flattenOnce) : items;
}

/** Unwraps a single value of a lookup, and joins several strings with commas. */
export function combine(values: readonly unknown[]): unknown {
  if (values.length === 1) return values[0];
  return values.every((value) => typeof value === 'string') ? values.join(',') : values;
}

/**
 * Returns the items of a `with_*` loop.
 * @throws JinjaError if the loop isn't supported
 */
export function itemsFor(word: string, given: unknown, files: Files, isLegacy = false): readonly unknown[] {
  assertKnown(given);
  const over = typeof given === 'string' && !isLegacy ? parseLiteral(given) : given;
  switch (word) {
    case 'with_items':
      return flattenOnce(over);
    case 'with_list':
      return listOf(over);
    case 'with_flattened':
      return applyFilter('flatten', listOf(over));
    case 'with_dict':
      return isLegacy && !isDict(over) ? [] : listOf(over).flatMap(entriesOf);
    case 'with_indexed_items':
      return flattenOnce(over).map((item, i) => [i, item]);
    case 'with_nested':
    case 'with_cartesian': {
      const [first, ...rest] = itemsOf(over).map(listOf);
      const rows = applyFilter('product', first ?? [], ...rest);
      if (isLegacy) return rows;
      if (word === 'with_cartesian' || rest.length === 0) return rows.map(flattenOnce);
      // Ansible flattens a row by one level whenever it adds a column, and once more at the end.
      return rows.map((row) => flattenOnce(listOf(row).reduce((left, right) => [left, right].flat())));
    }
    case 'with_together': {
      const [first, ...rest] = itemsOf(over).map(listOf);
      if (first === undefined && !isLegacy)
        throw new JinjaError('value', 'with_together requires at least one element in each list');
      return applyFilter('zip_longest', first ?? [], ...rest);
    }
    case 'with_subelements': {
      const [list, name, options] = itemsOf(over);
      // Ansible omits the results of skipped tasks.
      const isKept = (item: unknown) => isLegacy || !isDict(item) || (item.skipped ?? false) === false;
      return applyFilter('subelements', isList(list) ? list.filter(isKept) : list, name, options);
    }
    case 'with_sequence':
      return isLegacy ? sequence(textOf(over), true) : listOf(over).flatMap((term) => sequence(textOf(term), false));
    case 'with_first_found':
      return firstFound(over, files, isLegacy);
    case 'with_fileglob':
      return matching(listOf(over), files, isLegacy);
    default:
      throw new JinjaError('unsupported', `\`${word}\``);
  }
}
