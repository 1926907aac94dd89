import { type SecretName, secretMarker } from '@rolecall/protocol';
import { act } from './act.ts';
import type { Host } from './context.ts';
import { checkOutputs, checkParameter } from './runbook-checks.ts';
import { step } from './step.ts';

const at = { file: 'site.ts', line: 1, column: 1 };
const run = (name: string, ...args: Parameters<typeof act.command>) =>
  step.run(name, name, { on: { name: 'a' } as Host, run: [act.command(...args)] });

test.each(['a; id', '$(id)', '`id`', 'a\n', "a'b", '--help', '*', '', [['a b']], { 'a b': 1 }].map((value) => [value]))(
  'the parameter %j is refused unless it is free text',
  (value) => {
    expect(() => checkParameter('p', value, false, at)).toThrow('invalid value for parameter p');
    expect(() => checkParameter('p', value, true, at)).not.toThrow();
  },
);

test('free text cannot name a secret', () => {
  expect(() => checkParameter('p', secretMarker('key' as SecretName), true, at)).toThrow('private-use');
});

test("a step's output can only be passed as data to a later step", () => {
  const output = step.output('first');
  const check =
    (...args: Parameters<typeof act.command>) =>
    () =>
      checkOutputs([run('first', ['date']), run('second', ...args)]);
  expect(check(['echo', output], { environment: { A: `at ${output}` } })).not.toThrow();
  for (const argv of [[output], ['sh', '-ec', output], ['sh', '-c', `echo ${output}`]])
    expect(check(argv)).toThrow('whole argument');
  expect(check(['echo', step.output('second')])).toThrow('must name an earlier step');
});
