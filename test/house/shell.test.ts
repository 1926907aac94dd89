import { globSync, readFileSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';

const ROOT = join(import.meta.dirname, '../..');

type Source = { readonly file: string; readonly text: string };

const sources: readonly Source[] = globSync('{packages,roles}/*/src/**/*.{sh,ts}', { cwd: ROOT })
  .filter((file) => !/\.test\.ts$|\/(generated|testing)\//.test(file))
  .map((file) => ({ file, text: readFileSync(join(ROOT, file), 'utf8') }));
const scripts = sources.filter(({ file }) => file.endsWith('.sh'));
const modules = sources
  .filter(({ file }) => file.endsWith('.ts'))
  .map(({ file, text }) => ({ file, text: text.replace(/^import [^;]*;|^\s*(\/?\*|\/\/).*/gm, '') }));

/** Matches a call's parentheses, with up to three more levels inside. */
const ARGUMENTS = [1, 2, 3].reduce((inner) => String.raw`\((?:[^()]|${inner})*\)`, String.raw`\([^()]*\)`);
const EDIT = String.raw`\)*\s*\.(replace|replaceAll|slice|split)\(`;

const matching = (list: readonly Source[], pattern: RegExp) => list.filter(({ text }) => pattern.test(text));
const filesOf = (list: readonly Source[]): readonly string[] => list.map(({ file }) => file);
const packageOf = (script: string): readonly Source[] =>
  modules.filter(({ file }) => file.startsWith(script.slice(0, script.indexOf('/src/') + 1)));

/** Returns a pattern for the way in which `module` loads `script`. Bundled packages use a generated constant. */
const referenceTo = (script: string, module: string): string =>
  /^packages\/(roles|resources)\//.test(script)
    ? String.raw`\b${basename(script, '.sh').toUpperCase().replaceAll('-', '_')}\b`
    : String.raw`'(\./)?${relative(dirname(module), script)}'[^)]*(\), 'utf8')?`;

/** Finds the statements that use a script, either directly or through constants. */
function usesOf(script: string, list: readonly Source[]) {
  const statements = list.flatMap(({ file, text }) => text.split(';\n').map((code) => ({ file, code })));
  const seen = new Set<object>();
  const follow = (
    patternIn: (file: string) => string | undefined,
  ): { code: string; pattern: string; isFinal: boolean }[] =>
    statements.flatMap((statement) => {
      const { file, code } = statement;
      const pattern = patternIn(file);
      if (pattern === undefined || seen.has(statement) || !new RegExp(pattern).test(code)) return [];
      seen.add(statement);
      const [, isExported, name] = /^(export )?const ([A-Z_\d]+)\b/m.exec(code) ?? [];
      const further = name ? follow((other) => (isExported || other === file ? `\\b${name}\\b` : undefined)) : [];
      return [{ code, pattern, isFinal: name === undefined }, ...further];
    });
  return follow((file) => referenceTo(script, file));
}

const isRewritten = (script: string, list = packageOf(script)): boolean =>
  usesOf(script, list).some(({ code, pattern }) => new RegExp(pattern + EDIT).test(code));

/** Returns `shellScript`, and the arrow functions that pass all their string parameters on to it. */
function wrappersIn(list: readonly Source[]): readonly string[] {
  const arrow = /^(?:export )?const (\w+) =\s*\(([^)]*)\)([^;]*=>[^;]*);/gm;
  const functions = list.flatMap(({ text }) => [...text.matchAll(arrow)]);
  // Elasticsearch's `inlineScripts` evaluates its arguments in a script that has the prelude.
  const names = new Set(['shellScript', 'inlineScripts']);
  for (const known of names) {
    for (const [, name = '', parameters = '', body = ''] of functions) {
      const calls = body.match(new RegExp(`\\b${known}${ARGUMENTS}`, 'g'))?.join() ?? '';
      const texts = parameters.match(/^[\s.]*\w+(?=: readonly string)|\w+(?=: string)/g) ?? [];
      if (texts.length > 0 && texts.every((parameter) => calls.includes(parameter.trim()))) names.add(name);
    }
  }
  return [...names];
}

function lacksPrelude(script: string, list = packageOf(script)): boolean {
  const withPrelude = new RegExp(`\\b(${wrappersIn(list).join('|')})${ARGUMENTS}`, 'g');
  const outsideCalls = list.map(({ file, text }) => ({ file, text: text.replace(withPrelude, '') }));
  return usesOf(script, list).length === 0 || usesOf(script, outsideCalls).some(({ isFinal }) => isFinal);
}

test.each([
  ['run(shellScript(PART))', false, false],
  ['run(PART)', true, false],
  ['const wrap = (part: string) => shellScript(part);\nrun(wrap(PART))', false, false],
  ['const wrap = (part: string) => [part, shellScript()];\nrun(wrap(PART))', true, false],
  ['const ALL = [PART];\nrun(shellScript(...ALL));\nrun(ALL)', true, false],
  ["run(shellScript(PART.replace('a', 'b')))", false, true],
])('judges %j', (code, lacks, rewrites) => {
  const list = [{ file: 'a.ts', text: `const PART = programText(new URL('./a.sh', import.meta.url));\n${code};\n` }];
  expect([lacksPrelude('a.sh', list), isRewritten('a.sh', list)]).toEqual([lacks, rewrites]);
});

test('only the prelude defines die or fail', () => {
  expect(filesOf(matching(scripts, /^\s*(die|fail) ?\(\)/m))).toEqual(['packages/roles/src/prelude.sh']);
  expect(filesOf(matching(scripts, /(^|\s)fail ["'$]/))).toEqual([]);
});

test('a script that calls die gets the prelude, because it could otherwise continue after a failed check', () => {
  const callers = filesOf(matching(scripts, /^(?!\s*#).*\bdie\b(?!\()/m));
  expect(callers.length).toBeGreaterThan(30);
  expect(callers.filter((script) => lacksPrelude(script))).toEqual([]);
});

test('no script is rewritten after shellcheck has seen it', () => {
  expect(filesOf(matching(scripts, /@[A-Z_]+@|^\s*# (SETTINGS$|INCLUDE )/m))).toEqual([]);
  expect(
    filesOf(matching(modules, new RegExp(String.raw`(?<!function )rhelScript\(([^(),]|${ARGUMENTS})*,\s*[^\s)]`))),
  ).toEqual([]);
  expect(filesOf(scripts).filter((script) => isRewritten(script))).toEqual([]);
});
