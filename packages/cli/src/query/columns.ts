import type { Json } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';

/** An output column: its heading, and the path of its value. */
export interface Column {
  readonly name: string;
  readonly path: string;
  readonly maxWidth?: number;
}

/** Parses `--select`, a comma-separated list of paths with optional aliases, such as `mem.total,release=os.version`. */
export function columnsOf(select: string): readonly Column[] {
  const columns = select.split(',').flatMap((entry) => {
    const text = entry.trim();
    const at = text.indexOf('=');
    if (text === '') return [];
    return [at < 1 ? { name: text, path: text } : { name: text.slice(0, at), path: text.slice(at + 1) }];
  });
  const duplicate = columns.find(({ name }, i) => columns.findIndex((other) => other.name === name) !== i);
  if (duplicate === undefined) return columns;
  throw new ControllerError('usage', `duplicate column name ${duplicate.name}`, {
    hint: 'rename one of them with NAME=PATH',
  });
}

/** Resolves a column alias to its path. Any other name is assumed to be a path already. */
export const pathOf = (columns: readonly Column[], name: string): string =>
  columns.find((column) => column.name === name)?.path ?? name;

type Values = Readonly<Record<string, Json>>;

/** Rekeys values from paths to column names. Values without a column keep their path. */
export const keyByColumnName = (values: Values, columns: readonly Column[]): Values =>
  Object.fromEntries(
    Object.entries(values).flatMap(([path, value]) => {
      const names = columns.filter((column) => column.path === path).map(({ name }) => name);
      return (names.length === 0 ? [path] : names).map((name) => [name, value]);
    }),
  );
