import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { documentedOptions } from '../src/options/aliases.ts';
import { commandTree } from './testing/command-tree.ts';

const ROOT = join(import.meta.dirname, '../../..');
const PAGES = ['*.md', 'docs/*.md', 'docs/{how-to/*,decisions}/*.md', '{packages,roles,examples}/*/README.md'];

/** Extracts `controller` commands from a Markdown page: from inline code, and from lines of shell blocks. */
const commandsIn = (text: string): string[] => {
  const fenced = [...text.matchAll(/^```(\w*)\n(.*?)^```$/gms)];
  const blocks = fenced.flatMap(([, language = '', block = '']) => (['', 'sh'].includes(language) ? [block] : []));
  const lines = blocks.flatMap((block) => block.replaceAll('\\\n', ' ').split('\n'));
  const inline = [...text.replace(/^```.*?^```/gms, '').matchAll(/`([^`]+)`/g)].map(([, code]) => code ?? '');
  return [...lines, ...inline].flatMap((code) => /^(?:\$ )?(?:npx )?controller ([a-z].*)/s.exec(code)?.[1] ?? []);
};

/**
 * Splits a command into arguments, stopping at a pipe, a comment or `--`. Quoted text is masked so that it is not
 * mistaken for an option.
 */
const splitArgs = (code: string): string[] =>
  (code.replace(/"[^"]*"|'[^']*'/g, 'TEXT').split(/ -- | #|[|;&>]/)[0] ?? '').split(/\s+/).filter(Boolean);

const program = await commandTree();

/** Returns an error message if the command or any of its options does not exist, otherwise undefined. */
function validateCommand(code: string): string | undefined {
  const args = splitArgs(code);
  const command = program.commands.find((candidate) => candidate.name() === args[0]);
  if (command === undefined) return `there is no command ${args[0]}`;
  // These pass their options on to Ansible.
  if (['ansible', 'ansible-playbook'].includes(command.name())) return undefined;
  const subcommand = command.commands.find((candidate) => candidate.name() === args[1]);
  const known = [command, subcommand ?? command].flatMap(documentedOptions).flatMap(({ short, long }) => [short, long]);
  const unknownOption = args.find((word) => /^--?[a-z]/i.test(word) && !known.includes(word.split('=')[0]));
  if (unknownOption !== undefined) return `it has no option ${unknownOption}`;
  const needsSubcommand = command.commands.length > 0 && command.registeredArguments.length === 0;
  if (needsSubcommand && subcommand === undefined && /^[a-z]+$/.test(args[1] ?? ''))
    return `it has no command ${args[1]}`;
  return undefined;
}

test('every command and option mentioned in the docs exists', () => {
  const documented = PAGES.flatMap((pattern) => globSync(pattern, { cwd: ROOT })).flatMap((page) =>
    commandsIn(readFileSync(join(ROOT, page), 'utf8')).map((code) => ({ page, code })),
  );
  expect(documented.length).toBeGreaterThan(200);
  expect(
    documented
      .flatMap(({ page, code }) => validateCommand(code) && `${page}: controller ${code}: ${validateCommand(code)}`)
      .filter(Boolean),
  ).toEqual([]);
});
