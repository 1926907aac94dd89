import { execFileSync } from 'node:child_process';
import { ansibleEngine } from '../jinja/index.ts';
import { Variables } from '../variables.ts';
import { hostEngine } from './host-engine.ts';

// test/ansible compares the other filters with Ansible, whose password_hash needs a library that it may not have.
function evaluate(expression: string, values = {}): unknown {
  const variables = new Variables(hostEngine());
  variables.add(values, 'inventory');
  return variables.evaluate(expression);
}

const openssl = (id: string, salt: string, password: string): string =>
  execFileSync('openssl', ['passwd', `-${id}`, '-salt', salt, password], { encoding: 'utf8' }).trim();

describe.each([
  ['sha256', '5'],
  ['sha512', '6'],
])('password_hash with %s', (type, id) => {
  test.each(['a', 'pässword', 'long '.repeat(30)])('agrees with OpenSSL on %j', (password) => {
    const hashWith = (rounds: number) =>
      evaluate(`password | password_hash('${type}', 'a.salt', rounds=${rounds})`, { password });
    expect(hashWith(5000)).toBe(openssl(id, 'a.salt', password));
    expect(hashWith(1001)).toBe(openssl(id, 'rounds=1001$a.salt', password));
  });
});

test('password_hash makes up a new salt each time', () => {
  const [first, second] = [1, 2].map(() => evaluate("'a' | password_hash(rounds=1000)"));
  expect(first).toMatch(/^\$6\$rounds=1000\$[\w./]{16}\$[\w./]{86}$/);
  expect(first).not.toBe(second);
});

test.each([
  ["'a' | password_hash('bcrypt')", 'unsupported'],
  ["'%c' | strftime", 'unsupported'],
  ["'2023-02-29 00:00:00' | to_datetime", 'value'],
  ["'a: [' | from_yaml", 'value'],
  ['[] | random', 'value'],
])('%s is rejected', (expression, code) => {
  expect(() => evaluate(expression)).toThrow(expect.objectContaining({ code }));
});

test.each(['5 | random', '[1] | shuffle', 'now()', "'%F' | strftime"])('a plan leaves %s to the host', (expression) => {
  expect(() => new Variables(ansibleEngine()).evaluate(expression)).toThrow(
    expect.objectContaining({ code: 'on_host' }),
  );
});
