import { spawnSync } from 'node:child_process';
import { commands } from '../commands.ts';
import { completionScript } from './completion-script.ts';

const context = { stdout: process.stdout, stderr: process.stderr, environment: {}, options: {} };
let script: string;
beforeAll(async () => {
  script = await completionScript(commands, context);
});

/** Returns bash's completions for the last word. */
function completions(...words: readonly string[]): readonly string[] {
  const call = `COMP_WORDS=("$@"); COMP_CWORD=$(($# - 1)); _controller "$1" "\${!#}" ''; printf '%s\\n' "\${COMPREPLY[@]}"`;
  const { stdout, stderr } = spawnSync('bash', ['-c', `${script}\n${call}`, 'bash', 'controller', ...words], {
    encoding: 'utf8',
  });
  expect(stderr).toBe('');
  return stdout.trim().split('\n');
}

test.each([
  [['appl'], ['apply']],
  [['--data', '/srv', 'que'], ['query']],
  [['apply', '--resu'], ['--resume']],
  [['query', 'os.cod'], ['os.codename']],
  [['query', 'mem.total > 1GiB and os.cod'], ['mem.total > 1GiB and os.codename']],
  [['query', '*', '--select', 'host,cpu.co'], ['host,cpu.count']],
  [['plan', 'si'], ['']],
])('%j completes to %j', (words, expected) => {
  expect(completions(...words)).toEqual(expected);
});

test('completes both names of the program', async () => {
  const { stdout } = spawnSync('bash', ['-c', `${script}\ncomplete -p controller rolecall`], { encoding: 'utf8' });
  expect(stdout).toMatch(/_controller controller\n.*_controller rolecall\n/);
  expect(await completionScript(commands, context, 'zsh')).toMatch(/^#compdef controller rolecall\n/);
  expect(await completionScript(commands, context, 'fish')).toContain('complete -c rolecall --wraps controller');
});
