import { updatesFrom } from './dnf-updates.ts';

const update = { name: 'openssl', architecture: 'noarch', installed: '1-1', candidate: '2-1', security: false };
const REPLY = { updates: [update], skipped: [], fetchedAt: 86_400, hasAdvisories: true };

test('counts the updates', () =>
  expect(updatesFrom(REPLY)).toMatchObject({ lists: '1970-01-02', count: 1, security: 0 }));

test.each([{ skipped: ['epel'] }, { fetchedAt: null }, { hasAdvisories: false }])(
  'the counts are unknown with %j',
  (gap) => {
    expect(updatesFrom({ ...REPLY, ...gap })).toEqual({ unknown: expect.any(String) });
  },
);

test('counts the updates that no advisory could describe', () => {
  expect(updatesFrom({ ...REPLY, updates: [update, { ...update, unclassified: true }] })).toMatchObject({
    unclassified: 1,
  });
});
