import { testRole } from './evaluator/test-role.ts';
import { type Declared, defineRole, directory, hostProgram, Secret, service } from './index.ts';

const program = (name: string) => hostProgram(name, new URL('file:///site/shop.program.ts'));
const declared = (...list: readonly Declared[]) =>
  testRole((hosts) => defineRole({ name: 'shop', resources: () => list }).on(hosts));
const password = new Secret('shop/password' as never);

test('two programs and their role can all declare the shared directory', () => {
  const role = declared(directory('/usr/local/lib/rolecall'), ...program('one').install(), ...program('two').install());
  expect(role.resources().filter(({ kind }) => kind === 'directory' || kind === 'command')).toHaveLength(4);
});

test('a conflicting declaration of that directory is an error', () => {
  const role = declared(...program('one').install(), directory('/usr/local/lib/rolecall', { mode: 0o700 }));
  expect(() => role.resources()).toThrow('declared twice');
});

test('a secret goes into a private file, and never into the settings', () => {
  const role = declared(...program('one').install({ secrets: { password }, group: 'shop' }));
  const path = '/usr/local/lib/rolecall/programs/one.password.secret';
  expect(role.resource('file', path)).toMatchObject({ owner: 'root', group: 'shop', mode: 0o640 });
  expect(() => program('one').install({ settings: { password } })).toThrow('move it to `secrets`');
});

test('a task that the installed version lacks never satisfies a probe', () => {
  const probe = program('one').ask('busy', { until: ({ exitCode }) => exitCode !== 0 });
  expect(probe.until({ exitCode: 64, stdout: '', stderr: '' })).toBe('the installed version of one has no task "busy"');
});

test('a source file with another name is refused', () => {
  expect(() => hostProgram('one', new URL('file:///site/shop.ts'))).toThrow('ends in .program.ts');
});

test('a service cannot restart on a program that is staged', () => {
  const code = program('one').install();
  const resources = () => [...code, service('one', { running: true, restartOn: code })];
  const role = testRole((hosts) => defineRole({ name: 'shop', stage: () => code, resources }).on(hosts));
  expect(() => role.resources()).toThrow('because `stage` applies them first');
});
