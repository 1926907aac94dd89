import { tagFilterFor } from './tag-filter.ts';

const site = {
  name: 'shop',
  uses: [
    { use: 'cache', role: 'redis', tags: ['data'] },
    { use: 'db', role: 'postgresql', tags: ['data', 'slow'] },
    { use: 'web', role: 'nginx' },
  ],
} as never;
const chosen = (tags?: readonly string[], skipTags?: readonly string[]) => {
  const isChosen = tagFilterFor(site, { ...(tags && { tags }), ...(skipTags && { skipTags }) } as never);
  return ['cache', 'db', 'web', 'gone'].filter(isChosen);
};

test.each([
  [['cache'], undefined, ['cache']],
  [['nginx'], undefined, ['web']],
  [['data'], undefined, ['cache', 'db']],
  [['data', 'web'], ['slow'], ['cache', 'web']],
  [undefined, ['data'], ['web']],
  [undefined, undefined, ['cache', 'db', 'web', 'gone']],
])('--tags %j --skip-tags %j selects %j', (tags, skipTags, expected) => {
  expect(chosen(tags, skipTags)).toEqual(expected);
});

test('rejects an unknown tag with suggestions, and an empty selection', () => {
  expect(() => chosen(['dta'])).toThrow(
    expect.objectContaining({
      message: 'shop has no use, role or tag called dta',
      hint: expect.stringMatching(/^available: d(b|ata), /),
    }),
  );
  expect(() => chosen(undefined, ['wbe'])).toThrow('called wbe');
  expect(() => chosen(['web'], ['nginx'])).toThrow('exclude everything in shop');
});
