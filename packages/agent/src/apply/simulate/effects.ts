import { createHash } from 'node:crypto';
import { lstatSync, readdirSync, readFileSync, readlinkSync, type Stats } from 'node:fs';
import { join } from 'node:path';
import type { Difference, FileEffect } from '@rolecall/protocol';
import { textDiff } from '@rolecall/resources/text-diff';
import { type Copy, type Layer, POLICY } from './copy.ts';

/** Transient paths and programs' internal state, which aren't part of the host's configuration. */
const IGNORED_PATHS = [
  '/dev',
  '/proc',
  '/run',
  '/sys',
  '/tmp',
  '/var/cache',
  '/var/lib/apt',
  '/var/lib/dpkg',
  '/var/lib/dnf',
  '/var/lib/rpm',
  '/usr/lib/sysimage/rpm',
  '/var/lib/rolecall',
  '/var/log',
  '/var/tmp',
  POLICY,
];

/** Larger files are reported by size and hash instead of a diff. */
const MAX_TEXT = 256 * 1024;

/**
 * Returns the differences between the copy and the host, sorted by path. The contents of files with secrets are
 * omitted.
 */
export function effectsOn({ root, layers }: Copy, hide: readonly string[]): readonly FileEffect[] {
  return layers
    .flatMap((layer) => [...diffDirectory({ layer, merged: join(root, layer.path), hide }, '')])
    .sort((a, b) => (a.path < b.path ? -1 : 1));
}

interface Where {
  readonly layer: Layer;
  readonly merged: string;
  readonly hide: readonly string[];
}

function* diffDirectory(context: Where, dir: string): Generator<FileEffect> {
  const { layer, merged } = context;
  const gone = listDir(join(layer.path, dir)).filter((name) => lstat(join(merged, dir, name)) === undefined);
  for (const name of new Set([...listDir(join(layer.upper, dir)), ...gone]))
    yield* diffEntry(context, `${dir}/${name}`);
}

function* diffEntry(context: Where, relativePath: string): Generator<FileEffect> {
  const { layer, merged, hide } = context;
  const path = join(layer.path, relativePath);
  if (IGNORED_PATHS.some((ignored) => path === ignored || path.startsWith(`${ignored}/`))) return;
  const [before, after] = [lstat(path), lstat(join(merged, relativePath))];
  if (after === undefined) {
    if (before !== undefined) yield { path, how: 'removed', type: typeOf(before), differences: [] };
    return;
  }
  if (before === undefined) yield { path, how: 'created', type: typeOf(after), differences: [] };
  else {
    const differences = [
      ...attributes(before, after),
      ...content(path, join(merged, relativePath), before, after, hide),
    ];
    if (differences.length > 0) yield { path, how: 'changed', type: typeOf(after), differences };
  }
  if (after.isDirectory()) yield* diffDirectory(context, relativePath);
}

const listDir = (dir: string): readonly string[] => {
  try {
    return readdirSync(dir);
  } catch {
    // The path doesn't exist on this side, or isn't a directory.
    return [];
  }
};

const lstat = (path: string): Stats | undefined => lstatSync(path, { throwIfNoEntry: false });

const typeOf = (stats: Stats): FileEffect['type'] =>
  stats.isFile() ? 'file' : stats.isDirectory() ? 'directory' : stats.isSymbolicLink() ? 'link' : 'other';

function attributes(before: Stats, after: Stats): readonly Difference[] {
  const pairs = [
    ['type', typeOf(before), typeOf(after)],
    ['mode', before.mode & 0o7777, after.mode & 0o7777],
    ['uid', before.uid, after.uid],
    ['gid', before.gid, after.gid],
  ] as const;
  return pairs.flatMap(([property, from, to]) => (from === to ? [] : [{ how: 'value' as const, property, from, to }]));
}

function content(
  path: string,
  copy: string,
  before: Stats,
  after: Stats,
  hide: readonly string[],
): readonly Difference[] {
  if (before.isSymbolicLink() && after.isSymbolicLink()) {
    const [from, to] = [readlinkSync(path), readlinkSync(copy)];
    return from === to ? [] : [{ how: 'value', property: 'target', from, to }];
  }
  if (!before.isFile() || !after.isFile()) return [];
  const [from, to] = [readFileSync(path), readFileSync(copy)];
  return from.equals(to) ? [] : [contentDifference(from, to, hide)];
}

function contentDifference(from: Buffer, to: Buffer, hide: readonly string[]): Difference {
  const property = 'content';
  if (hide.some((value) => value !== '' && (from.includes(value) || to.includes(value))))
    return { how: 'secret', property };
  if (isText(from) && isText(to)) return { how: 'text', property, ...textDiff(from.toString(), to.toString()) };
  return { how: 'value', property, from: summary(from), to: summary(to) };
}

const isText = (bytes: Buffer): boolean => bytes.length <= MAX_TEXT && !bytes.includes(0);

const summary = (bytes: Buffer): string =>
  `${bytes.length} bytes, sha256 ${createHash('sha256').update(bytes).digest('hex').slice(0, 16)}…`;
