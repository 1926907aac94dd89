import { refuseUnmatched } from './refuse-unmatched.ts';
import { checkedQuery } from './select.ts';

test('explains how to select a group that is named like a host', () => {
  const check = (query: string) =>
    refuseUnmatched(checkedQuery(query), () => [{ name: 'web-1', labels: { 'web-servers': 'yes' } }]);
  expect(() => check('web_servers')).toThrow(
    expect.objectContaining({ hint: 'select its hosts with: web-servers=yes' }),
  );
  expect(() => check('web-servers=yes')).not.toThrow();
});
