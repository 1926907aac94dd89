export interface TextLine {
  readonly text: string;
  /** Line terminator: `\n`, `\r\n`, or '' at the end of a file. */
  readonly end: string;
}

/** Splits text into lines. Scans manually, because a regex over the whole text uses many times its size in memory. */
export function linesOf(text: string): readonly TextLine[] {
  const lines: TextLine[] = [];
  for (let offset = 0; offset < text.length;) {
    const found = text.indexOf('\n', offset);
    const stop = found === -1 ? text.length : found;
    const end = found === -1 ? '' : stop > offset && text[stop - 1] === '\r' ? '\r\n' : '\n';
    lines.push({ text: text.slice(offset, end === '\r\n' ? stop - 1 : stop), end });
    offset = stop + 1;
  }
  return lines;
}

export const textOf = (lines: readonly TextLine[]): string => lines.map(({ text, end }) => text + end).join('');

/** Returns the line terminator that the text uses. */
export const endOf = (lines: readonly TextLine[]): string => lines[0]?.end || '\n';

/** Terminates the last line, so that more lines can be appended. */
export const ended = (lines: readonly TextLine[]): readonly TextLine[] => {
  const end = endOf(lines);
  return lines.map((line) => ({ text: line.text, end: line.end || end }));
};

/** Returns a copy with the lines from `first` up to but excluding `last` replaced. */
export const spliced = (
  lines: readonly TextLine[],
  first: number,
  last: number,
  replacement: readonly TextLine[],
): readonly TextLine[] => [...lines.slice(0, first), ...replacement, ...lines.slice(last)];
