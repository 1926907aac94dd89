import { decide } from './members.ts';
import { params } from './params.ts';

const host = (name: string, mesh: string, address = `192.0.2.${mesh.at(-1)}`) => ({
  name,
  address,
  addressIn: () => mesh,
});
const says = (...lines: readonly string[]) => ({ is: 'value', value: lines.map((line) => line.split(' ')) });
const HOSTS = [host('a', '10.7.0.1'), host('b', '10.7.0.2')];
const decision = (answers: object, hosts = HOSTS) =>
  decide(params.parse({ subnet: '10.7.0.0/24' }), hosts as never, answers as never);
const keys = (answers: object) => decision(answers).members.map(({ publicKey }) => publicKey);

test('an offline host keeps the key that its peers know', () => {
  expect(keys({ a: says('key A', 'peer b B'), b: { is: 'unknown', reason: 'offline' } })).toEqual(['A', 'B']);
});

test('a host that has lost its key is reported, and its old key is dropped', () => {
  const answers = { a: says('key A', 'peer b B'), b: says('') };
  expect([keys(answers), decision(answers).warnings]).toEqual([['A', null], [expect.stringContaining('key of b')]]);
});

test.each([
  ['a and b have the same key', { a: says('key A'), b: says('key A') }, HOSTS],
  ['a and c have the same address', {}, [...HOSTS, host('c', '10.7.0.1')]],
  ['10.7.1.3, is not in 10.7.0.0/24', {}, [host('c', '10.7.1.3')]],
  ['inside the mesh', {}, [host('c', '10.7.0.3', '10.7.0.3')]],
  ['because wg0 exists', { a: says('foreign wg0 exists') }, HOSTS],
])('refuses with "%s"', (message, answers, hosts) => {
  expect(() => decision(answers, hosts)).toThrow(message);
});

test('only hosts that report AppArmor get rules for it', () => {
  expect(decision({ a: says('apparmor', 'key A'), b: says('key B') }).hostsWithApparmor).toEqual(['a']);
});
