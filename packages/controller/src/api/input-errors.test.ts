import { type ApiMethod, api } from '@rolecall/protocol';
import { formatInputError } from './input-errors.ts';

const errorFor = (method: ApiMethod, input: unknown) =>
  formatInputError(method, input, api[method].input.safeParse(input).error?.issues[0]);

test.each<[ApiMethod, object, string]>([
  ['runs.cancel', { run: 'x' }, 'run "x": expected a run ID (date, time'],
  ['hosts.revoke', { host: 'A B' }, 'host "A B": a host name must be 1 to 63'],
  ['locks.release', { name: 'x' }, 'name "x": expected a lock name as listed by `controller locks`'],
  ['identity.settle', { instance: 'x', site: null, path: null, as: 'forget' }, 'instance "x": expected USE@HOST'],
  ['tokens.revoke', { name: 'A' }, 'name "A": an operator name must be'],
  ['audit.verify', { known: 'x' }, 'known "x": a SHA-256 hash must be 64'],
  ['hosts.label', { host: 'a', set: { ['x'.repeat(64)]: '1' }, remove: [] }, 'hosts.label: set.x* must be at most 63'],
  ['blobs.missing', { hashes: ['x'] }, 'hashes "x": a SHA-256 hash must be 64'],
  ['runs.list', { limit: 0 }, 'runs.list: limit must be at least 1'],
])('%s explains why %j is invalid', (method, input, sentence) => {
  expect(errorFor(method, input)).toMatch(new RegExp(`^${sentence.replace(/[.(]/g, '\\$&')}`));
});

test('describes invalid names in prose, never with a regular expression', () => {
  const messages = Object.entries(api).flatMap(([method, { input }]) => {
    const given = Object.fromEntries(Object.keys(input.shape).map((name) => [name, ' ']));
    return (input.safeParse(given).error?.issues ?? []).map((issue) => formatInputError(method, given, issue));
  });
  expect(messages).toContain(
    'host " ": a host name must be 1 to 63 lowercase letters, digits or "-", and cannot start or end with "-"',
  );
  expect(messages.filter((sentence) => sentence.includes('must match pattern'))).toEqual([]);
});

test('does not echo values that may be secret', () => {
  expect(errorFor('secrets.set', { name: 'a', value: 'hunter 2' })).not.toContain('hunter');
});
