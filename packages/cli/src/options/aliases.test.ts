import { Command } from 'commander';
import { commands } from '../commands.ts';

/** Defines a real command, but replaces its actions with one that records their arguments and options. */
async function programWith(name: string): Promise<{ readonly program: Command; readonly received: object[] }> {
  const program = new Command('controller').enablePositionalOptions().exitOverride();
  program.configureOutput({ writeErr: () => {} });
  const command = program.command(name);
  const definition = await commands.find((listed) => listed.name === name)?.load();
  definition?.define(command, { stdout: process.stdout, stderr: process.stderr, environment: {}, options: {} });
  const received: object[] = [];
  for (const leaf of [command, ...command.commands]) {
    leaf.action(() => void received.push({ description: leaf.description(), args: leaf.args, ...leaf.opts() }));
  }
  return { program, received };
}

async function parse(line: string): Promise<object | undefined> {
  const args = line.split(' ');
  const { program, received } = await programWith(args[0] ?? '');
  await program.parseAsync(args, { from: 'user' });
  return received[0];
}

test.each([
  ['plan --why x', 'plan --reason x', { reason: 'x' }],
  ['approvals ask p --why x', 'approvals ask p --reason x', { reason: 'x' }],
  ['approvals refuse p --why=x', 'approvals refuse p --reason x', { reason: 'x' }],
  ['audit --did plan', 'audit --action plan', { action: 'plan' }],
  ['patch --at-once 3', 'patch --concurrency 3', { concurrency: 3 }],
  [
    'tokens create t --role view --verbs a',
    'tokens create t --access view --methods a',
    { access: 'view', methods: 'a' },
  ],
  ['jobs again a.b --site s', 'jobs retry a.b --site-name s', { args: ['a.b'], siteName: 's' }],
  ['locks release l --site s', 'locks release l --site-name s', { siteName: 's' }],
  ['backup db -s a.ts', 'backup db --site a.ts', { site: 'a.ts' }],
  ['audit --limit 5', 'audit -n 5', { number: '5' }],
  ['drift --now', 'drift --now', { now: true }],
  ['discover a --check --write d', 'discover a --detailed-exitcode --out d', { detailedExitcode: true, out: 'd' }],
  ['import ansible a --into d', 'import ansible a --out d', { out: 'd' }],
  ['enroll --parallel 3', 'enroll --concurrency 3', { concurrency: '3' }],
  ['hosts upgrade --wave 3 --json', 'hosts upgrade --concurrency 3 --jsonl', { concurrency: '3', jsonl: true }],
  ['tokens create t --access view --expires 1d', 'tokens create t --access view --ttl 1d', { ttl: '1d' }],
  ['plan --ask-vault-pass', 'plan -J', { askVaultPassword: true }],
  ['packs admit 0f', 'packs trust 0f', { args: ['0f'] }],
])('`%s` means `%s`', async (released, current, expected) => {
  const parsed = await parse(current);
  expect(parsed).toMatchObject(expected);
  expect(await parse(released)).toEqual(parsed);
});

test.each(['audit --limit 1 -n 2', 'audit --number 2 --limit 1', 'drift --now --check'])(
  'refuses both names in `%s`',
  async (line) => {
    await expect(parse(line)).rejects.toThrow(/--\w+ is another name for --\w+/);
  },
);

test('validates the value of an alias', async () => {
  await expect(parse('tokens create t --role root')).rejects.toThrow('Allowed choices are view, operate, admin');
});

test.each(['plan', 'approvals', 'audit', 'patch', 'tokens', 'jobs', 'packs'])(
  'the help of %s shows no alias',
  async (name) => {
    const { program } = await programWith(name);
    const all = program.commands.flatMap((command) => [command, ...command.commands]);
    const documented = all.filter((command) => !['again', 'admit'].includes(command.name()));
    const help = documented.map((command) => command.helpInformation()).join('');
    expect(help).not.toMatch(/^ {2}(--why|--did|--at-once|--role|--verbs|again|admit)\b/m);
  },
);
