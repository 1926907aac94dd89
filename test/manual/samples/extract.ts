export interface Sample {
  readonly page: string;
  /** The line of the page on which the code starts. */
  readonly line: number;
  /** The name under which the page's other samples can import it. */
  readonly file: string;
  readonly code: string;
}

/** On this page, the blocks other than examples are declarations that `npm run generate` copies from the source. */
const SDK_REFERENCE = 'docs/reference/sdk.md';

const countLines = (text: string): number => text.split('\n').length - 1;

/** Returns a page's TypeScript samples. A line such as `// site.ts` starts a file with that name. */
export function samplesIn(page: string, markdown: string): readonly Sample[] {
  const blocks = markdown.matchAll(/^( *)(`{3,}|~{3,}) *(?:ts|typescript)\b[^\n]*\n(.*?)^ *\2/gims);
  return [...blocks].flatMap(({ 1: indent = '', 3: block = '', index }) => {
    const before = markdown.slice(0, index);
    if (page === SDK_REFERENCE && !before.endsWith('Example:\n\n')) return [];
    const files = block.replace(new RegExp(`^${indent}`, 'gm'), '').split(/^(?=\/\/ \S+\.ts$)/m);
    return files.map((code, position) => {
      const line = countLines(before) + 2 + countLines(files.slice(0, position).join(''));
      return { page, line, file: /^\/\/ (\S+\.ts)\n/.exec(code)?.[1] ?? `line-${line}.ts`, code };
    });
  });
}
