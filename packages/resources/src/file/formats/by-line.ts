import { isDeepStrictEqual } from 'node:util';
import type { Json } from '@rolecall/protocol';
import { ended, endOf, linesOf, type TextLine, textOf } from '../../host/text-lines.ts';
import type { KeyedFormat, Keys } from './keyed-format.ts';
import { endsInBackslash, type LineFormat } from './line-format.ts';
import { lineValues, oneOrMore } from './line-values.ts';
import { unparsable } from './unparsable.ts';

/** Splits a file into entries. An entry is one line, or several if its value continues. */
export function entriesOf(text: string, format: LineFormat): readonly TextLine[] {
  const lines = linesOf(text);
  if (format.extent === undefined) return lines;
  const entries: TextLine[] = [];
  for (let at = 0; at < lines.length;) {
    const entryLines = lines.slice(at, at + format.extent(lines, at));
    const end = entryLines.at(-1)?.end ?? '';
    const whole = textOf(entryLines);
    entries.push({ text: whole.slice(0, whole.length - end.length), end });
    at += entryLines.length;
  }
  return entries;
}

/** Returns the index at which the global settings end and the first section begins. */
function endOfGlobals(entries: readonly TextLine[], format: LineFormat): number {
  const first = entries.findIndex(({ text }) => format.beginsSection?.(text) ?? false);
  return first === -1 ? entries.length : first;
}

const hasKey =
  (key: string, format: LineFormat) =>
  ({ text }: TextLine): boolean =>
    format.valueIn(text, key) !== undefined;

const entriesForKey = (entries: readonly TextLine[], key: string, format: LineFormat): readonly TextLine[] =>
  entries.slice(0, endOfGlobals(entries, format)).filter(hasKey(key, format));

const valuesIn = (entries: readonly TextLine[], key: string, format: LineFormat): readonly string[] =>
  entries.map(({ text }) => format.valueIn(text, key) ?? '');

/** Returns true if the entries are equivalent to the desired values, regardless of spelling. */
function isEquivalent(
  found: readonly TextLine[],
  key: string,
  desired: readonly string[],
  format: LineFormat,
): boolean {
  if (found.length === 0 && desired.length === 0) return true;
  const values = found.length === 0 ? format.whenMissing(key) : valuesIn(found, key, format);
  const isWritten = ({ text }: TextLine, at: number): boolean =>
    format.isWritten?.(text, key, desired[at] ?? '') ?? false;
  return (
    isDeepStrictEqual(format.meaningsFound(key, values), format.meaningsWanted(key, desired)) ||
    (found.length > 0 && found.length === desired.length && found.every(isWritten))
  );
}

function readKeys(text: string, desired: Keys, format: LineFormat): Keys {
  const entries = entriesOf(text, format);
  const read = Object.entries(desired).map(([key, value]): readonly [string, Json] | undefined => {
    const found = entriesForKey(entries, key, format);
    if (isEquivalent(found, key, lineValues(key, value), format)) return [key, value];
    return found.length === 0 ? undefined : [key, oneOrMore(valuesIn(found, key, format))];
  });
  return Object.fromEntries(read.filter((entry) => entry !== undefined));
}

/**
 * Returns the index for a new key: at the end of the global settings, but before a final line with a dangling
 * continuation.
 */
function insertionIndex(entries: readonly TextLine[], format: LineFormat): number {
  const end = endOfGlobals(entries, format);
  const last = entries[end - 1]?.text ?? '';
  return format.extent !== undefined && !/^\s*[#;]/.test(last) && endsInBackslash(last) ? end - 1 : end;
}

/** Writes a key's lines at the position of its first existing line, or at the end. */
function placeKey(
  entries: readonly TextLine[],
  key: string,
  desired: readonly string[],
  format: LineFormat,
): readonly TextLine[] {
  const matches = hasKey(key, format);
  const globalsEnd = endOfGlobals(entries, format);
  const first = entries.slice(0, globalsEnd).findIndex(matches);
  const previous = entries[first];
  const end = previous?.end || endOf(entries);
  const rendered = desired.map((value, index) => ({
    text: format.render(key, value, index === 0 ? previous?.text : undefined),
    end,
  }));
  if (first === -1) {
    const position = insertionIndex(entries, format);
    const isLast = position === entries.length;
    return [...(isLast ? ended(entries) : entries.slice(0, position)), ...rendered, ...entries.slice(position)];
  }
  const others = entries.slice(first + 1).filter((line, at) => first + 1 + at >= globalsEnd || !matches(line));
  return [...entries.slice(0, first), ...rendered, ...others];
}

/**
 * Sets the keys. An equivalent value is left untouched. A changed one replaces the key's first line, and its other
 * lines are removed.
 */
function setKeys(text: string, desired: Keys, format: LineFormat): string {
  let entries = entriesOf(text, format);
  for (const [key, value] of Object.entries(desired)) {
    const values = lineValues(key, value);
    if (isEquivalent(entriesForKey(entries, key, format), key, values, format)) continue;
    entries = placeKey(entries, key, values, format);
  }
  return checked(entries, format);
}

/** Joins the entries. Throws if a dangling quote would swallow what was written after it. */
function checked(entries: readonly TextLine[], format: LineFormat): string {
  const output = textOf(entries);
  const read = entriesOf(output, format);
  const at = entries.findIndex(({ text }, index) => read[index]?.text !== text);
  if (at === -1) return output;
  throw unparsable(linesOf(textOf(entries.slice(0, at))).length + 1, 'unterminated quote');
}

function findKey(text: string, key: string, format: LineFormat): Json | undefined {
  const found = entriesForKey(entriesOf(text, format), key, format);
  return found.length === 0 ? undefined : oneOrMore(valuesIn(found, key, format));
}

/** Creates a format for files in which each key has its own lines. `path` helps to detect the dialect. */
export function byLine(format: LineFormat, path = ''): KeyedFormat {
  const dialectOf = (text: string, keys: readonly string[]): LineFormat =>
    format.spokenIn?.({ path, lines: entriesOf(text, format), keys }) ?? format;
  return {
    read: (text, desired) => readKeys(text, desired, dialectOf(text, Object.keys(desired))),
    find: (text, key) => findKey(text, key, dialectOf(text, [key])),
    set: (text, desired) => setKeys(text, desired, dialectOf(text, Object.keys(desired))),
    remove: (text, keys) => setKeys(text, Object.fromEntries(keys.map((key) => [key, []])), dialectOf(text, keys)),
  };
}
