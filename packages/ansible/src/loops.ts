import { posix } from 'node:path';
import { JinjaError } from './jinja/error.ts';
import { listFilters } from './jinja/filters/lists.ts';
import { ansibleEngine } from './jinja/index.ts';
import { assertKnown, isDict, isList, itemsOf, textOf } from './jinja/values.ts';
import { PLAYBOOK } from './project.ts';
import type { RoleAssets } from './role-assets.ts';

type Files = Pick<RoleAssets, 'files' | 'variables' | 'project'>;

const engine = ansibleEngine();
const applyFilter = (name: string, value: unknown, ...args: readonly unknown[]): readonly unknown[] =>
  listFilters[name]?.(value, args, {}, engine) as readonly unknown[];

const listOf = (value: unknown): readonly unknown[] => (isList(value) ? value : [value]);

/** `with_items` flattens one level. */
const flattenOnce = (value: unknown): readonly unknown[] => listOf(value).flat();

function sequence(text: string): readonly unknown[] {
  const word = (name: string) => new RegExp(`\\b${name}=(\\S+)`).exec(text)?.[1];
  const [start, step] = [Number(word('start') ?? 1), Number(word('stride') ?? 1)];
  const end = word('end') === undefined ? start + (Number(word('count') ?? 0) - 1) * step : Number(word('end'));
  const format = word('format') ?? '%d';
  const length = Math.max(0, Math.floor((end - start) / step) + 1);
  return Array.from({ length }, (_, i) => {
    const value = start + i * step;
    return format.replace(/%(0?)(\d*)([dx])/, (_whole, zero, width, type) =>
      value.toString(type === 'x' ? 16 : 10).padStart(Number(width), zero === '' ? ' ' : '0'),
    );
  });
}

/** Makes a path such as `{{ role_path }}/vars/os/Debian.yml` relative to its directory in the role. */
const withinRole = (path: string): string =>
  posix
    .normalize(path)
    .replace(/^(\.\.\/)+/, '')
    .replace(/^(\/roles\/[^/]+\/)?((templates|files|tasks|vars)\/)?/, '');

/** Returns the first of several files that exists in the role. */
function firstFound(over: unknown, { files, variables, project }: Files): readonly unknown[] {
  const options = isDict(over) ? over : isList(over) && isDict(over[0]) ? over[0] : undefined;
  const names = (options === undefined ? flattenOnce(over) : itemsOf(options.files ?? [])).map(textOf);
  const all = ['templates', 'files', 'tasks'].flatMap(files).map((name) => name.replace(/^[^/]*\//, ''));
  const folders = options?.paths === undefined ? [] : listOf(options.paths).map(textOf);
  const candidates = names.flatMap((name) => [...folders.map((folder) => `${folder}/${name}`), name]);
  for (const path of candidates) {
    const [name, normal] = [withinRole(path), posix.normalize(path)];
    if (project !== undefined && normal.startsWith(`${PLAYBOOK}/`) && project.kindOf(normal) === 'file')
      return [normal];
    if (all.includes(name) || Object.hasOwn(variables, name)) return [name];
  }
  if (options?.skip === true) return [];
  throw new JinjaError('value', `none of these files exist: ${names.join(', ')}`);
}

function matching(patterns: readonly unknown[], { files, project }: Files): readonly unknown[] {
  const all = files('files').map((name) => name.replace(/^files\//, ''));
  return patterns.flatMap((pattern) => {
    const parts = (project === undefined ? textOf(pattern) : textOf(pattern).replace(/^(\/roles\/[^/]+\/)?files\//, ''))
      .split('*')
      .map((part) => part.replace(/[\\^$.|?+()[\]{}]/g, '\\$&'));
    const own = all.filter((name) => new RegExp(`^${parts.join('[^/]*')}$`).test(name));
    return own.length > 0 || project === undefined || textOf(pattern).startsWith('/roles/')
      ? own
      : project.glob(textOf(pattern));
  });
}

/**
 * Returns the items of a `with_*` loop.
 * @throws JinjaError if the loop isn't supported
 */
export function itemsFor(word: string, over: unknown, files: Files): readonly unknown[] {
  assertKnown(over);
  switch (word) {
    case 'with_items':
      return flattenOnce(over);
    case 'with_list':
      return listOf(over);
    case 'with_flattened':
      return applyFilter('flatten', listOf(over));
    case 'with_dict':
      return Object.entries(isDict(over) ? over : {}).map(([key, value]) => ({ key, value }));
    case 'with_indexed_items':
      return flattenOnce(over).map((item, i) => [i, item]);
    case 'with_nested':
    case 'with_cartesian': {
      const [first, ...rest] = itemsOf(over).map(listOf);
      return applyFilter('product', first ?? [], ...rest);
    }
    case 'with_together': {
      const [first, ...rest] = itemsOf(over).map(listOf);
      return applyFilter('zip_longest', first ?? [], ...rest);
    }
    case 'with_subelements': {
      const [list, name, options] = itemsOf(over);
      return applyFilter('subelements', list, name, options);
    }
    case 'with_sequence':
      return sequence(textOf(over));
    case 'with_first_found':
      return firstFound(over, files);
    case 'with_fileglob':
      return matching(listOf(over), files);
    default:
      throw new JinjaError('unsupported', `\`${word}\``);
  }
}
