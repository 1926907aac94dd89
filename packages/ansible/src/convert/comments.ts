import { isMap, isNode, isScalar, isSeq, type LineCounter, Parser } from 'yaml';

/** The comments of a YAML value, without their `#`. */
export interface Comments {
  /** The comments above it and on its first line. */
  readonly before: string[];
  /** By key or index. */
  readonly children: Map<string, Comments>;
  /** The comments at the end of a file. */
  readonly after: string[];
}

export const commentsByKey = (children: Iterable<readonly [string, Comments]> = []): Comments => ({
  before: [],
  children: new Map(children),
  after: [],
});

/** Merges the comments of files whose variables are merged. */
export const commentsOfFiles = (files: readonly { readonly comments?: Comments }[]): Comments => ({
  ...commentsByKey(files.flatMap(({ comments }) => [...(comments?.children ?? [])])),
  after: files.flatMap(({ comments }) => comments?.after ?? []),
});

/** Lists the comments on and inside a value, except those inside the given keys. */
export function allComments(comments: Comments | undefined, except: readonly string[] = []): readonly string[] {
  if (comments === undefined) return [];
  const inner = [...comments.children].flatMap(([key, child]) =>
    except.includes(key) ? child.before : allComments(child),
  );
  return [...comments.before, ...inner, ...comments.after];
}

interface Token {
  readonly type: string;
  readonly offset: number;
  readonly source: string;
}

function commentTokens(token: unknown): readonly Token[] {
  if (typeof token !== 'object' || token === null) return [];
  return (token as Token).type === 'comment' ? [token as Token] : Object.values(token).flatMap(commentTokens);
}

/** Assigns each comment to the first key or item that starts on its line or below it. */
export function readComments(text: string, contents: unknown, lines: LineCounter): Comments {
  const tokens = text.includes('#') ? commentTokens([...new Parser().parse(text)]) : [];
  const pending = tokens.toSorted((a, b) => b.offset - a.offset);
  const takeUpTo = (line: number): string[] =>
    pending
      .splice(pending.findLastIndex(({ offset }) => lines.linePos(offset).line > line) + 1)
      .map(({ source }) => source.slice(1))
      .reverse();
  const read = (start: unknown, node: unknown): Comments => {
    const before = isNode(start) ? takeUpTo(lines.linePos(start.range?.[0] ?? 0).line) : [];
    const children = new Map<string, Comments>();
    if (isSeq(node)) for (const [index, item] of node.items.entries()) children.set(String(index), read(item, item));
    if (isMap(node))
      for (const { key, value } of node.items) children.set(String(isScalar(key) ? key.source : key), read(key, value));
    return { before, children, after: [] };
  };
  return { ...read(undefined, contents), after: takeUpTo(Number.POSITIVE_INFINITY) };
}

const byValue = new WeakMap<object, Comments>();

/** Makes `commentsOn` work for a parsed value, and for the lists and dictionaries inside it. */
export function attachComments(value: unknown, comments: Comments): void {
  if (typeof value !== 'object' || value === null) return;
  byValue.set(value, comments);
  for (const [key, child] of comments.children) attachComments((value as Record<string, unknown>)[key], child);
}

export const commentsOn = (value: unknown): Comments | undefined => byValue.get(value as object);
