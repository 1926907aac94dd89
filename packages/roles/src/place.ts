import type { Source } from '@rolecall/protocol';

// biome-ignore lint/complexity/noBannedTypes: captureStackTrace accepts any function and uses only its identity
type AnyFunction = Function;

const FRAME = /\(?((?:file:\/\/)?[^()\s][^()]*?):(\d+):(\d+)\)?$/;

/** Parses one stack line. Returns undefined for Node's internal frames and for lines that are not frames. */
function placeInFrame(line: string): Source | undefined {
  const text = line.trim();
  if (!text.startsWith('at ')) return undefined;
  const found = FRAME.exec(text.includes('(') ? text.slice(text.lastIndexOf('(')) : text.slice('at '.length));
  const [, file, row, column] = found ?? [];
  if (file === undefined || file.startsWith('node:') || file === '<anonymous>') return undefined;
  return { file: file.replace(/^file:\/\//, ''), line: Number(row), column: Number(column) };
}

/** Returns the first source location in a stack, preferring one outside the directory `except`. */
export function placeInStack(stack: string, except?: string): Source | undefined {
  const places = stack.split('\n').flatMap((line) => placeInFrame(line) ?? []);
  return places.find(({ file }) => except === undefined || !file.startsWith(`${except}/`)) ?? places[0];
}

/** Fallback for code that has no file, such as code generated at run time. */
const UNKNOWN_SOURCE: Source = { file: 'unknown', line: 1, column: 1 };

/**
 * Returns the location in the bundle from which `below` was called. A source map translates it to the author's file.
 */
export const placeOf = (below: AnyFunction): Source =>
  // Try a single frame first, because formatting a whole stack costs more than declaring the resource.
  placeWithin(1, below) ?? placeWithin(Error.stackTraceLimit, below) ?? UNKNOWN_SOURCE;

/** The same lines declare resources for every host, so their stacks are parsed once. */
const parsedStacks = new Map<string, Source | undefined>();
const MAX_PARSED_STACKS = 10_000;

function placeWithin(frames: number, below: AnyFunction): Source | undefined {
  const target: { stack?: string } = {};
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = frames;
  Error.captureStackTrace(target, below);
  Error.stackTraceLimit = stackTraceLimit;
  const { stack = '' } = target;
  if (parsedStacks.size >= MAX_PARSED_STACKS) parsedStacks.clear();
  if (!parsedStacks.has(stack)) parsedStacks.set(stack, Object.freeze(placeInStack(stack)));
  return parsedStacks.get(stack);
}
