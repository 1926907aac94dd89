import { errorsByField } from './field-errors.ts';

const FIELDS = ['name', 'task', 'atOnce', 'limit', 'parameter.a', 'parameter.b'];
const BAD_A = 'invalid value "for parameter b" for parameter a: too long';

test.each([
  [
    'bad_params',
    `site.ts:3:1: ${BAD_A}; missing parameter b: set it`,
    { 'parameter.a': BAD_A, 'parameter.b': 'missing parameter b: set it' },
  ],
  ['bad_params', `${BAD_A}; missing parameter c: set it`, {}],
  ['malformed', 'schedules.set: task.atOnce must be at least 1', { atOnce: 'must be at least 1' }],
  ['malformed', 'period.name "A b": use lowercase', { name: '"A b": use lowercase' }],
  ['no_host', 'unknown host x', { limit: 'unknown host x' }],
  ['no_site', 'no site named x is applied', {}],
  ['not_allowed', 'name is not allowed to call this', {}],
] as const)('assigns %s: %s', (code, message, expected) => {
  const errors = [...errorsByField({ code, message }, FIELDS)];
  expect(Object.fromEntries(errors.map(([name, fault]) => [name, fault.message]))).toEqual(expected);
});
