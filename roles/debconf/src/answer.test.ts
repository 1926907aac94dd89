import { readdirSync, readFileSync } from 'node:fs';
import { converge, FakeHost, type Given } from '@rolecall/roles/testing';
import { provider } from './kinds/answer/provider.ts';
import { answer } from './kinds/answer/resource.ts';

interface Case {
  readonly given: Given;
  readonly params: object | readonly object[];
  readonly expected: {
    readonly differs?: readonly string[];
    readonly commands: readonly string[];
    readonly input?: string;
    readonly error?: string;
  };
}

const CASES_DIR = new URL('./kinds/answer/cases/', import.meta.url);
const cases = readdirSync(CASES_DIR).map(
  (name) => [name.replace('.json', ''), JSON.parse(readFileSync(new URL(name, CASES_DIR), 'utf8')) as Case] as const,
);

test.each(cases)('debconf.answer: %s', async (_, { given, params, expected }) => {
  const desired = [params].flat().map((raw) => answer.params.parse(raw));
  const host = new FakeHost(given);
  const settled = converge(provider, host, desired);
  if (expected.error !== undefined) await expect(settled).rejects.toThrow(expected.error);
  else expect(await settled).toEqual({ is: 'settled', differing: expected.differs });
  expect(host.commands.map(({ argv }) => argv.join(' '))).toEqual(expected.commands);
  // A password's receipt is salted.
  const input = host.commands[0]?.input?.toString().replace(/^rolecall .*\n/m, '');
  if (expected.input !== undefined) expect(input).toBe(expected.input);
  if (expected.error !== undefined) return;
  host.forget();
  await converge(provider, host, desired);
  expect(host.commands).toEqual([]);
});

const KNOWN = 'Name: tiny/setuid\nTemplate: tiny/setuid\nValue: false\nOwners: tiny\n';
const params = answer.params.parse({ question: 'tiny/setuid', package: 'tiny', type: 'boolean', value: 'true' });
const hostWith = (config: string): FakeHost =>
  new FakeHost({
    files: { '/var/cache/debconf/config.dat': config },
    commands: [{ argv: ['debconf-communicate', 'tiny'] }, { argv: ['debconf-set-selections'] }],
  });
const commandsRun = (host: FakeHost): readonly string[] =>
  host.commands.map(({ argv, input }) => `${argv[0]}: ${input}`);

describe('debconf.answer', () => {
  test('unregisters a question, and does nothing if it is unknown', async () => {
    const host = hostWith(KNOWN);
    await provider.remove(host, params);
    expect(commandsRun(host)).toEqual(['debconf-communicate: UNREGISTER tiny/setuid\n']);
    const empty = hostWith('');
    await provider.remove(empty, params);
    expect(commandsRun(empty)).toEqual([]);
  });

  test('restores the previous value and seen flag, or unregisters a new question', async () => {
    const host = hostWith(KNOWN);
    const prior = await provider.capture?.(host, params);
    expect(prior).toEqual({ state: { value: 'false', seen: false } });
    await provider.restore?.(host, params, prior ?? {});
    expect(commandsRun(host)).toEqual([
      'debconf-set-selections: tiny tiny/setuid boolean false\n',
      'debconf-communicate: FSET tiny/setuid seen false\n',
    ]);
    const after = hostWith(KNOWN);
    await provider.restore?.(after, params, (await provider.capture?.(hostWith(''), params)) ?? {});
    expect(commandsRun(after)).toEqual(['debconf-communicate: UNREGISTER tiny/setuid\n']);
  });

  test('does not write a password again that its package has erased, unless it changes', async () => {
    const password = { ...params, question: 'tiny/password', type: 'password', value: 'first' } as const;
    const before = hostWith('');
    await provider.write(before, [{ params: password, found: { is: 'absent' } }]);
    const receipt = /rolecall\/tiny\/password password (\S+)/.exec(commandsRun(before).join())?.[1];
    expect(receipt).not.toContain('first');
    const host = hostWith(`Name: tiny/password\nValue: \n\nName: rolecall/tiny/password\nValue: ${receipt}\n`);
    expect(await provider.read(host, [password, { ...password, value: 'second' }])).toEqual([
      { is: 'present', state: provider.want(password) },
      { is: 'present', state: { value: '', seen: false } },
    ]);
  });

  test.each([
    ['installed', [expect.stringContaining('tiny is already installed')]],
    ['config-files', []],
  ])('warns only if a new answer comes too late: %s', async (stdout, expected) => {
    const host = new FakeHost({ commands: [{ argv: ['dpkg-query', '…'], stdout }] });
    expect(await provider.affects?.(host, { params, state: undefined, going: false })).toEqual(expected);
  });

  test.each([
    ['a question without a package', { question: 'setuid' }],
    ['a multi-line answer', { value: 'a\nb' }],
    ['an answer that ends with a space', { value: 'a ' }],
    ['an unknown type', { type: 'number' }],
  ])('rejects %s', (_, invalid) => {
    expect(answer.params.safeParse({ ...params, ...invalid }).success).toBe(false);
  });
});
