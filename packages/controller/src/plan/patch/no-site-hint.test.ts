import { noSiteHint } from './no-site-hint.ts';

test('suggests a full upgrade only in place of a full patch', () => {
  expect(noSiteHint({ only: 'all' }, 'web-*')).toMatch(/all at once.*controller run 'web-\*' -- apt-get upgrade -y$/);
  expect(noSiteHint({ only: 'security' }, null)).toBe('apply a site first');
  expect(noSiteHint({ only: 'all', cve: 'CVE-2024-6387' }, null)).toBe('apply a site first');
});
