import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as sdk from '@rolecall/roles';
import { sdkPage } from './page.ts';
import { INTERNAL } from './sections.ts';

const PAGE = join(import.meta.dirname, '../../../../../docs/reference/sdk.md');

/** Generates the page for an SDK that consists of one module. Its only section lists `listed`. */
function pageFor(source: string, exported: readonly string[], listed: readonly string[] = exported): string {
  const directory = mkdtempSync(join(tmpdir(), 'sdk-reference-'));
  try {
    writeFileSync(join(directory, 'module.ts'), source);
    writeFileSync(join(directory, 'index.ts'), `export { ${exported.join(', ')} } from './module.ts';`);
    return sdkPage(join(directory, 'index.ts'), [{ title: 'All', introduction: 'Everything.', names: listed }]);
  } finally {
    rmSync(directory, { recursive: true });
  }
}

test('every SDK export has a doc comment and the page is up to date (regenerate with npm run generate)', () => {
  expect(readFileSync(PAGE, 'utf8')).toBe(sdkPage());
});

test('lists every value that the SDK exports at run time, except for deprecated and internal ones', () => {
  const documented = readFileSync(PAGE, 'utf8').match(/(?<=^### (?:function|const|namespace|class) )\w+$/gm);
  const deprecated = ['declareRole', 'founder', 'known', 'moving', 'noted', 'startGuard', 'withoutData'];
  expect([...(documented ?? []), ...deprecated, ...INTERNAL].sort()).toEqual(Object.keys(sdk).sort());
});

test('starts with twenty names', () => {
  const [, first = ''] = readFileSync(PAGE, 'utf8').split('\n## ');
  expect(first.match(/^\| \[`\w+`\]\(#/gm)).toHaveLength(20);
});

test.each([
  ['a function', 'export function greet(): void {}', 'greet'],
  ['a function with only a line comment', '// Greets.\nexport const greet = (): void => {};', 'greet'],
  ['a member', '/** Greetings. */\nexport const greet = {\n/** Waves. */\nwave() {},\nbow() {} };', 'greet.bow'],
])('rejects %s without a doc comment', (_, source, name) => {
  expect(() => pageFor(source, ['greet'])).toThrow(`The SDK export ${name} has no doc comment`);
});

test('rejects an export that is not in any section', () => {
  expect(() => pageFor('/** A port. */\nexport type Port = number;', ['Port'], [])).toThrow('has no section for Port');
});

test('shows the signature, tags and supporting types, but not the implementation', () => {
  const source = `interface Options {
  /** @default 1 */
  readonly times?: number;
}
/**
 * Greets a user.
 * @throws RangeError if the name is empty
 *
 * @example
 *   greet('ann', {
 *     times: 2,
 *   })
 */
export const greet = (name: string, options: Options): string => name.repeat(options.times ?? 1);`;
  expect(pageFor(source, ['greet']).split('### function greet\n\n')[1]).toBe(`Greets a user.

\`\`\`ts
function greet(name: string, options: Options): string
\`\`\`

**Throws:** RangeError if the name is empty

Example:

\`\`\`ts
greet('ann', {
  times: 2,
})
\`\`\`

Supporting types:

\`\`\`ts
interface Options {
  /** @default 1 */
  readonly times?: number;
}
\`\`\`
`);
});
