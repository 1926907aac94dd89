import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { controllerVersion } from '../../controller/src/release.ts';
import { commands } from './commands.ts';

const CLI = join(import.meta.dirname, '../../controller/bin/controller.js');

function controller(...args: readonly string[]) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [CLI, ...args], { encoding: 'utf8' });
  return { status, stdout, stderr };
}

test('--version prints the release', () => {
  expect(controller('--version')).toEqual({ status: 0, stdout: `${controllerVersion()}\n`, stderr: '' });
});

test('help lists every command under its group', () => {
  const { status, stdout } = controller('help');
  expect(status).toBe(0);
  for (const { name, group } of commands)
    expect(stdout.split(`\n${group}\n`)[1]?.split('\n\n')[0]).toMatch(new RegExp(`^  ${name} `, 'm'));
  expect(controller('--help').stdout).toBe(stdout);
  expect(stdout.slice(0, stdout.indexOf('Options:')).match(/^ {2}controller \w+/gm)).toHaveLength(10);
});

test.each([
  [['help', 'plan'], 'Usage: controller plan '],
  [['--token', 'file', 'cluster', 'handover', '--help'], 'Usage: controller cluster handover '],
  [['--data', '/srv', 'help', 'plan'], 'Usage: controller plan '],
  [['help', 'runs', 'show'], 'Usage: controller runs show '],
])('%j shows help for that command', (args, usage) => {
  const { status, stdout } = controller(...args);
  expect([status, stdout.slice(0, usage.length)]).toEqual([0, usage]);
});

test.each([
  ['an unknown command', ['help', 'plam'], "unknown command 'plam'\n(Did you mean plan?)"],
  ['an option with one dash', ['plan', '-out=plan.json'], "unknown option '-out' [usage]\n  did you mean --out?"],
  [
    'a Terraform option',
    ['apply', '-auto-approve'],
    "unknown option '-auto-approve' [usage]\n  use --yes to skip the confirmation prompt",
  ],
  [
    'an Ansible option',
    ['apply', '--become'],
    '--become requires an Ansible playbook [usage]\n  agents run as root on their hosts',
  ],
  [
    'a short Ansible option',
    ['apply', '-e', 'a=b'],
    '--extra-vars requires an Ansible playbook [usage]\n  set site parameters with --set',
  ],
  [
    'an inventory without --ssh',
    ['apply', '-i', 'hosts'],
    '--inventory requires --ssh [usage]\n  without it, hosts are declared in the site',
  ],
  ['two combined options', ['validate', '-bK'], "unknown option '-bK'\n  agents run as root on their hosts"],
  ['an option with a value', ['apply', '--forks=10'], "unknown option '--forks=10'\n  all hosts run in parallel"],
  ['an unknown subcommand', ['secrets', 'lst'], "unknown command 'secrets lst'\n  available commands: list, "],
  ['an extra argument', ['secrets', 'show', 'a', 'b'], "too many arguments for 'show'"],
  ['an unknown option', ['apply', '--limt', 'a'], "unknown option '--limt'\n(Did you mean --limit?)"],
])('rejects %s and suggests an alternative', (_what, args, text) => {
  const { status, stdout, stderr } = controller(...args);
  expect([status, stdout, stderr]).toEqual([1, '', expect.stringContaining(`error: ${text}`)]);
});

test.each([
  ['answers', '--help | head -1'],
  ['errors', 'apply --become 2>&1 | true'],
])('prints no stack trace if the pipe for %s closes early', (_what, rest) => {
  const { stderr } = spawnSync('bash', ['-c', `"$0" "$1" ${rest}`, process.execPath, CLI], { encoding: 'utf8' });
  expect(stderr).toBe('');
});
