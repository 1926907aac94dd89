import { acceptanceFindings } from './acceptances.ts';

const problems = (code: string) =>
  acceptanceFindings({ acceptWarnings: [{ code, reason: 'x' }] } as never).map(({ message }) => message);

test.each(['restarts_everywhere', 'shop.no_tls'])('a site can accept %s', (code) => {
  expect(problems(code)).toEqual([]);
});

test('a misspelt code is an error that names the nearest one', () => {
  expect(problems('restart_everywhere')).toEqual([expect.stringContaining('Did you mean restarts_everywhere?')]);
});

test('a refusal cannot be accepted', () => {
  expect(problems('too_many_down')).toEqual([expect.stringContaining('too_many_down is a refusal')]);
});
