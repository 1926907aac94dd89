import { dirname, resolve } from 'node:path';
import type { Host, Prior } from '@rolecall/resources';
import { capturePaths } from '@rolecall/resources/path-prior';
import type { SnapshotRecord } from '../snapshots/record.ts';

export interface ChangedLines {
  readonly removed: readonly string[];
  readonly added: readonly string[];
}

const COMMENT = /^\s*(#|;|\/\/)/;

type Paths = NonNullable<Prior['paths']>;

/** A link stands for its target, as in nginx's sites-enabled. */
async function textsIn(host: Host, paths: Paths): Promise<readonly string[]> {
  const targets = Object.entries(paths).flatMap(([path, entry]) =>
    entry?.type === 'link' ? resolve(dirname(path), entry.target) : [],
  );
  return Object.values({ ...(await capturePaths(host, targets)), ...paths }).flatMap((entry) =>
    entry?.type === 'file' && entry.content.kept ? Buffer.from(entry.content.base64, 'base64').toString() : [],
  );
}

/** The last item of a list gains a comma when another is appended. */
const textLines = (text: string): readonly string[] =>
  text
    .replace(/,(?=\r?\n)/g, '')
    .split('\n')
    .filter((line) => !COMMENT.test(line));

function memberLines(value: unknown, path: readonly string[]): readonly string[] {
  if (Array.isArray(value))
    return value.flatMap((item, i) => memberLines(item, typeof item === 'object' ? [...path, `${i}`] : path));
  if (typeof value !== 'object' || value === null) return [[...path, JSON.stringify(value)].join(': ')];
  return Object.entries(value).flatMap(([key, member]) => memberLines(member, [...path, key]));
}

const jsonLines = (text: string): readonly string[] => memberLines(JSON.parse(text), []);

/**
 * Compares two versions of some files, apart from comments. If all are JSON, each member counts as a line, such as
 * `log: level: "info"`, because a real line may have several.
 */
export function compareTexts(before: readonly string[], now: readonly string[]): ChangedLines {
  const compare = (linesOf: typeof textLines): ChangedLines => {
    const [old, current] = [new Set(before.flatMap(linesOf)), new Set(now.flatMap(linesOf))];
    return {
      removed: [...old].filter((line) => !current.has(line)),
      added: [...current].filter((line) => !old.has(line)),
    };
  };
  try {
    return compare(jsonLines);
  } catch {
    return compare(textLines);
  }
}

/** Compares the files in a snapshot with their current content. The lines may contain secrets. */
export async function changedLines(host: Host, { prior }: SnapshotRecord): Promise<ChangedLines> {
  const paths = prior?.paths ?? {};
  return compareTexts(await textsIn(host, paths), await textsIn(host, await capturePaths(host, Object.keys(paths))));
}
