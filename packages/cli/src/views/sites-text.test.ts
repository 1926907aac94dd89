import type { FollowedSite, SiteRow } from '@rolecall/protocol';
import { sitesText } from './sites-text.ts';

const run = { run: 'r-2', started: 0, operator: 'eve', outcome: 'changed' };
const shop = { site: 'shop', applied: run, drift: { is: 'none' } } as unknown as SiteRow;
const branch = { name: 'main', url: 'git@example.net:shop', branch: 'main', site: 'shop' } as unknown as FollowedSite;

test('says so if there are no sites', () => {
  expect(sitesText({ followed: [], applied: [] })).toBe('No site is applied or followed.\n');
});

test('lists a followed site only with its branch', () => {
  const text = sitesText({ followed: [branch], applied: [shop, { ...shop, site: 'blog' }] });
  expect(text.split('\n').map((line) => line.split(' ')[0])).toEqual(['NAME', 'main', '', 'SITE', 'blog', '']);
});

test('names a failure that a later run has not resolved', () => {
  const failed = { ...run, run: 'r-1', outcome: 'failed' } as unknown as NonNullable<SiteRow['failed']>;
  expect(sitesText({ followed: [], applied: [{ ...shop, failed }] })).toMatch(
    /^shop +r-2 +\d+ d ago +eve +changed \(r-1 failed\) +none$/m,
  );
});
