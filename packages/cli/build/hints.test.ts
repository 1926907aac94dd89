import type { Command } from 'commander';
import { HINT_START } from '../src/hints/find-hints.ts';
import { SITE_FILE } from '../src/hints/pasteable.ts';
import { documentedCommands, documentedOptions } from '../src/options/aliases.ts';
import { commandTree } from './testing/command-tree.ts';
import { sourceTexts, VALUE } from './testing/source-text.ts';

const program = await commandTree();
const texts = sourceTexts(/controller [a-z-]/);

/** Punctuation and words at which a command ends, and its sentence continues. */
const END = /[`"();|<>#\n\\]|[,.:](?:[ "]|$)| {2}| (?:to|and|or|for|again|first|instead|on|with|still)\b/;
/** Text that only looks like a command. */
const PROSE = /^controller (address|term|help)\b/;

const childOf = (parent: Command, name: string | undefined): Command | undefined =>
  documentedCommands(parent).find((command) => command.name() === name);

/** `isWhole` is false if a sentence merely names the command, and may omit its arguments. */
function usageProblem(words: readonly string[], isWhole: boolean): string | undefined {
  const parent = childOf(program, words[0]);
  if (parent === undefined) return 'unknown command';
  if (parent.name().startsWith('ansible') || words.includes('--help')) return undefined;
  const command = childOf(parent, words[1]) ?? parent;
  const rest = words.slice(command === parent ? 1 : 2);
  const args = rest.includes('--') ? rest.splice(rest.indexOf('--')).slice(1) : [];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const option = documentedOptions(command).find(({ long, short }) => long === word || short === word);
    if (!word.startsWith('-')) args.push(word);
    else if (option === undefined) return `unknown option ${word}`;
    else if (option.variadic) while (/^[^-]/.test(rest[0] ?? '')) rest.shift();
    else if (option.required && rest.shift() === undefined && isWhole) return `${word} needs a value`;
  }
  const expected = command.registeredArguments;
  const literals = args.filter((arg) => arg !== VALUE);
  if (command.commands.length > 0 && literals.length > expected.length) return 'unknown subcommand';
  if (!isWhole) return undefined;
  if (literals.length > expected.length && !expected.at(-1)?.variadic) return 'too many arguments';
  if (args.length < expected.filter(({ required }) => required).length) return 'missing argument';
  return command.options.some(({ mandatory, long = '' }) => mandatory && !words.includes(long))
    ? 'missing option'
    : undefined;
}

function problemsIn(text: string, isScript = false): readonly string[] {
  return [...text.matchAll(HINT_START)].flatMap(({ index }) => {
    const rest = text.slice(index).replace(/ '[^']*'| "[^" ]*"/g, ' TEXT');
    if (PROSE.test(rest)) return [];
    const [line = ''] = rest.split(isScript ? new RegExp(`'|${END.source}`) : END);
    const after = rest.slice(line.length);
    // Rewording a script can restart its service on users' hosts, so scripts only need to name real commands.
    const isWhole =
      !isScript && /(: | {2}|\b[Rr]un [`"]?)$/.test(text.slice(0, index)) && !/^\W? (again|instead)/.test(after);
    const problem =
      usageProblem(line.replace(' --standalone', '').trim().split(' ').slice(1), isWhole) ??
      (!isScript && after.startsWith('.') ? 'a full stop is attached' : undefined) ??
      (after.startsWith('| controller') ? 'pasting it runs both alternatives' : undefined);
    return problem === undefined ? [] : [`${line}: ${problem}`];
  });
}

test.each([
  ['run: controller windows', 'unknown command'],
  ['see controller runs view', 'unknown subcommand'],
  ['run: controller drift --check', 'unknown option --check'],
  ['run: controller hosts revoke', 'missing argument'],
  ['run: controller doctor now', 'too many arguments'],
  ['run: controller tokens create ci', 'missing option'],
  ['run: controller facts a. Then retry', 'a full stop is attached'],
  ['run: controller jobs done a.b | controller jobs retry a.b', 'runs both'],
])('rejects "%s"', (text, problem) => {
  expect(problemsIn(text)).toEqual([expect.stringContaining(problem)]);
});

test('every command that a message suggests is valid, and uses documented names', () => {
  expect(texts.flatMap(({ text }) => text.match(HINT_START) ?? []).length).toBeGreaterThan(400);
  const problems = texts.flatMap(({ file, text }) =>
    problemsIn(text, file.endsWith('.sh')).map((problem) => `${file}: ${problem}`),
  );
  expect(problems).toEqual([]);
});

const PLACEHOLDER = /[ @=][A-Z][A-Z-]+\b|…/;
/** Help shows the syntax of commands, and these files have nothing else that names one. */
const HELP = /^packages\/cli\/src\/(main|everyday-help)\.ts$/;

/** Returns the commands that would still have a placeholder when a user sees them. */
function placeholdersIn(file: string, text: string): readonly string[] {
  if (HELP.test(file) || /^\s*Examples?:/.test(text)) return [];
  // The controller fills in a role's USE, and the CLI and the web console fill in the site. Nothing does so on a host.
  const isOnHost = /\.sh$|\.program\.ts$|\/host\/|^packages\/agent\//.test(file);
  let shown = text.replaceAll(VALUE, 'value');
  if (!isOnHost && file.startsWith('roles/')) shown = shown.replace(/(?<=controller [a-z]+ )USE(@HOST)?\b/g, 'db');
  if (!isOnHost) shown = shown.replace(SITE_FILE, 'site.ts');
  return [...shown.matchAll(/\bcontroller (?=(--|[a-z-]+))/g)]
    .filter(([, name]) => name === '--' || childOf(program, name) !== undefined)
    .map(
      ({ index }) =>
        shown
          .slice(index)
          .replace(/ '[^']*'| < /g, ' ')
          .replace(/ <[a-z-]+>| "…"/g, ' …')
          .split(END)[0] ?? '',
    )
    .filter((line) => PLACEHOLDER.test(line));
}

test.each([
  ['a.ts', 'run: controller rollback shop --to VERSION'],
  ['a.ts', 'run: controller secrets set a < FILE'],
  ['a.ts', 'run: controller enroll --host <name>'],
  ['a.ts', 'use "controller --data DIRECTORY"'],
  ['roles/a/src/a.sh', 'run controller backup USE'],
])('finds the placeholder in %s: %s', (file, text) => {
  expect(placeholdersIn(file, text)).toHaveLength(1);
});

test('no suggested command has a placeholder: fill in the value, or describe it in prose', () => {
  expect(texts.flatMap(({ file, text }) => placeholdersIn(file, text).map((line) => `${file}: ${line}`))).toEqual([]);
});
