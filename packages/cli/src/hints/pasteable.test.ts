import type { Fault } from '@rolecall/protocol';
import { commandTree } from '../../build/testing/command-tree.ts';
import { loginOptions } from '../enroll/ssh-options.ts';
import { describeFault } from '../print-error.ts';
import { completeHints, type Invocation, invocationOf, rememberInvocation, rememberSite } from './pasteable.ts';

async function invoke(line: string): Promise<Invocation> {
  const program = await commandTree();
  return new Promise((resolve) => {
    for (const command of program.commands) command.action(() => resolve(invocationOf(program, command)));
    program.parse(line.split(' '), { from: 'user' });
  });
}

test.each([
  ['apply', 'runs', 'runs'],
  ['--context prod apply', 'rollback r-1', '--context prod rollback r-1'],
  [
    '--controller https://c --token /dev/null --ca $c hosts',
    'runs',
    "--controller https://c --token-file /dev/null --ca '$c' runs",
  ],
  ['--controller https://me:secret@c --token secret hosts', 'runs', '--controller https://c runs'],
  ['--context ci plan --markdown', 'runs', 'runs'],
  ['apply s.yml --ssh', 'ansible-playbook s.yml', 'ansible-playbook s.yml'],
  ['--context prod apply', 'init shop', 'init shop'],
  ['--context prod --data d hosts', 'serve', '--data d serve'],
  ['apply --ssh -i a -i b -K -y', 'rollback r-1', 'rollback --ssh --inventory a --inventory b --ask-sudo-password r-1'],
  ['apply --local --image', 'apply s.ts', 'apply --local --image s.ts'],
  ['apply s.yml --local -i a', 'rollback r-1', 'rollback --local r-1'],
  ['--data d plan --local', 'secrets set a', '--data d --standalone secrets set a'],
  ['--data d plan --ssh', '--standalone hosts', '--data d --standalone hosts'],
  ['plan --ssh', 'data restore f --data d', 'data restore f --data d'],
  ['enroll --ssh', 'hosts', 'hosts'],
])('after `%s`, the hint `%s` is `%s`', async (line, hint, expected) => {
  expect(completeHints(`run: controller ${hint}`, await invoke(line))).toBe(`run: controller ${expected}`);
});

test.each(loginOptions().map(({ long, required }) => (required ? `${long} x` : `${long}`)))(
  'keeps %s',
  async (option) => {
    expect(completeHints('controller plan', await invoke(`apply --ssh ${option}`))).toBe(
      `controller plan --ssh ${option}`,
    );
  },
);

test("fills in the site, and leaves prose and a command's output alone", async () => {
  rememberInvocation(await invoke('--context prod apply'));
  rememberSite('my site.ts', { version: '5' });
  const fault: Fault = {
    code: 'refused',
    message: 'this controller runs 0.2.0',
    lastLines: ['controller hosts'],
    hint: 'run: controller upgrade db --site FILE',
  };
  expect(describeFault(fault, '').split('\n')).toEqual([
    `${fault.message} [refused]`,
    '| controller hosts',
    'with your options: controller --context prod hosts',
    "run: controller --context prod upgrade db --site 'my site.ts' --set version=5",
  ]);
});

test.each([
  "--set reason='errors from controller hosts'",
  String.raw`--set 'motd=don'\''t edit; run controller apply SITE'`,
])('does not rewrite the value in %s', async (option) => {
  const invocation = { ...(await invoke('--context prod apply')), site: ['site.ts', option] };
  expect(completeHints(`run: controller runbook a ${option}, or controller plan SITE`, invocation)).toBe(
    `run: controller --context prod runbook a ${option}, or controller --context prod plan site.ts ${option}`,
  );
});

test.each(['ask another operator to run: ', 'An admin can allow it: ', 'have an admin run `', 'as an admin: '])(
  "omits the user's token after: %s",
  async (intro) => {
    const invocation = await invoke('--controller https://c --token-file /dev/null apply');
    expect(completeHints(`${intro}controller hosts`, invocation)).toBe(
      `${intro}controller --controller https://c hosts`,
    );
  },
);

test('assumes the default site file if the command has none, and notes that', async () => {
  expect(completeHints('resume with: controller apply SITE --resume r-1', await invoke('runs'))).toBe(
    "(assuming that the site's file is site.ts) resume with: controller apply site.ts --resume r-1",
  );
});
