import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { configFor } from './config.ts';
import { type Errors, findErrors } from './find-errors.ts';

/** One line, with a byte order mark and wide characters, which would shift wrongly counted offsets. */
const PREAMBLE = [
  '\uFEFF/* é😀 */',
  "import { act, afterRemoval, ask, command, container, type Declared, defineRole, defineSite, file, pkg, service, template, timer, user, z } from '@rolecall/roles';",
  "const web = defineRole({ name: 'web', params: z.object({ port: z.number(), command: z.array(z.string()).optional() }), resources: () => [] });",
  'declare const flag: boolean;',
].join(' ');

/** Checks each piece of code as a function body on its own line, starting at line 2. */
async function check(lines: readonly string[]): Promise<Errors> {
  const dir = mkdtempSync(join(tmpdir(), 'rolecall-mistakes-'));
  try {
    writeFileSync(join(dir, 'site.ts'), [PREAMBLE, ...lines.map((line) => `void (() => { ${line} });`)].join('\n'));
    writeFileSync(join(dir, 'tsconfig.json'), JSON.stringify(configFor(join(dir, 'site.ts'))));
    return await findErrors(join(dir, 'tsconfig.json'), dir, dir);
  } finally {
    rmSync(dir, { recursive: true });
  }
}

const messagesFor = (findings: Errors['findings'], index: number): readonly string[] =>
  findings.filter(({ at }) => at?.line === index + 2).map(({ message }) => message);
const role = (resources: string, rest = ''): string => `defineRole({ name: 'a', resources: ${resources}, ${rest} })`;

const ERRORS = Object.entries({
  "pkg('a', { state: 'present' })": "pkg() has no option 'state'. Leave it out",
  "pkg('a', { state: 'absent' })": 'Write `absent: true`',
  "service('a', { state: 'started' })": 'Write `running: true`',
  "file('/a', { state: 'directory' })": 'Use directory(PATH)',
  "file('/a', { src: 'a' })": 'content: fileText(',
  "file('a', { dest: '/a' })": 'Pass it as the first argument',
  "file({ dest: '/a' })": "as in file('/etc/motd', {",
  "file('/a', { notify: 'x' })": 'restartOn: [config]',
  "file('/a', { when: flag })": '...(condition ? [resource] : [])',
  "file('/a', { contnet: '' })": "Did you mean to write 'content'?",
  "pkg(['a', 'b'])": "Write ...['a', 'b'].map((name) => pkg(name))",
  "pkg('a', 'b', 'c')": "Write ...['a', 'b', 'c'].map(",
  "['a'].map(pkg)": 'Write .map((name) => pkg(name))',
  "command('make all')": "Write command('make all', { argv: ['make', 'all'] })",
  "command('x', { argv: 'a | b' })": "Write ['sh', '-c', 'a | b']",
  "command('x', { creates: '/x' })": "command() needs 'argv'",
  "ask.command('ls -l')": "Write ['ls', '-l']",
  "ask.http('x', { status: 200 })": "has no option 'status'. It accepts",
  "service('a', { enabled: 'yes' })": 'true or false',
  "const options = { enabled: 1 }; service('a', options)": "the service options. Types of property 'enabled'",
  "user('a', { groups: 'a,b' })": "Write ['a', 'b']",
  "template({ src: 'a', dest: '/b' })": 'content: template(',
  "apt('x')": 'Use pkg(',
  "directory('/x')": 'is not imported',
  "defineRole({ name: 'a', tasks: [] })": 'Write `resources: () =>',
  [role("() => { pkg('a'); }")]: 'a function that returns an array',
  [role("() => pkg('a')")]: 'square brackets',
  [role("() => [[pkg('a')]]")]: 'Put `...` before',
  [role("() => [flag && pkg('a')]")]: 'For an optional one',
  [role("() => [{ apt: 'a' }]")]: "a call such as pkg('nginx')",
  [role("() => [template('a', {})]")]: 'content: template(',
  [role('() => []', 'params: { port: 80 }')]: 'z.object(',
  "web.on('a', { port: '80' })": '`port` must be a number',
  "web.on('a', { prot: 80 })": "web.on() has no parameter 'prot'. It accepts port",
  "web.on('a', {})": "web.on() needs 'port'",
  'web({ port: 80 })': 'Write web.on(',
  "defineSite({ name: 's', hosts: ['a'], use: () => {} })": "hosts: { 'web-1': {} }",
});

test('explains what to type instead of an Ansible habit, and shows no internal types', async () => {
  const { findings } = await check(ERRORS.map(([code]) => code));
  expect(ERRORS.map(([code], index) => [code, ...messagesFor(findings, index)])).toEqual(
    ERRORS.map(([code, advice]) => [code, expect.stringContaining(advice)]),
  );
  expect(JSON.stringify(findings)).not.toMatch(/Zod|Options<|Kind<|Declared</);
});

const UNUSED = [
  "pkg('a'); return [];",
  "/** A comment. */ const config = file('/a'); return [];",
  "for (const name of ['a']) pkg(name);",
  "['a'].forEach((name) => pkg(name));",
  "['a'].map((name) => pkg(name));",
  "flag && pkg('a');",
  "const list = []; list.push(pkg('a')); return [];",
  "const both = () => [pkg('a'), user('a')]; both();",
  "act.command(['ls']);",
];
const SHELL_LINES = [
  "command('x', { argv: ['ls -l'] })",
  `command('x', { argv: [\`ls \${flag}\`] })`,
  "command('x', { argv: ['ls'], unless: ['ls', '|', 'wc'] })",
  "file('/a', { validate: ['nginx -t'] })",
  "pkg('a', { onlyIf: flag ? ['ls -l'] : ['ls'] })",
  "service('a', { reloadCommand: ['a -s'] })",
  "timer('a', { argv: ['ls -l'], calendar: 'daily' })",
  "act.command(['ls -l'])",
  "ask.command(['ls -l'])",
  "afterRemoval('a', ['ls -l'])",
  "web.on('a', { port: 1, command: ['node app.js'] })",
  role('() => []', "data: () => ({ name: 'a', unit: 'a.service', paths: ['/a'], count: ['wc -l'] })"),
  role('() => []', "backup: () => ({ dump: ['pg_dump a'] })"),
].map((code) => `return ${code};`);
const CORRECT = [
  "const config = file('/a'); return flag ? [config] : [];",
  "const list = []; list.push(pkg('a')); return list;",
  "let config; config = file('/a'); return { config };",
  "const list: Declared[] = []; function add(name: string) { const one = pkg(name); list.push(one); return one; } add('a'); return list;",
  "return container('a', { image: 'a', command: ['echo hello'] });",
  "return [{ when: ['a == b'], command: ['a b'] }, file('/a', { absentKeys: ['a b'] })];",
  `return command('x', { argv: [\`/opt/\${flag ? 'a' : 'b'}\`, 'a b'] });`,
];

test('warns about resources that are never returned and about shell lines, but not about correct code', async () => {
  const all = [...UNUSED, ...SHELL_LINES, ...CORRECT];
  const { findings, warnings } = await check(all);
  expect(findings).toEqual([]);
  expect(all.map((code, index) => [code, ...messagesFor(warnings, index)])).toEqual([
    ...UNUSED.map((code) => [code, expect.stringContaining('it is never returned')]),
    ...SHELL_LINES.map((code) => [code, expect.stringContaining('shell')]),
    ...CORRECT.map((code) => [code]),
  ]);
});
