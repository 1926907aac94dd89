import { judge, recipe, stepSummaries } from './testing/recipe.ts';
import { hosts, hostsWithSpare, ring } from './testing/site.ts';

describe('cassandra recipes', () => {
  const lost = { recipe: 'replace', host: 'db-3', to: 'db-4' };

  test('replace a lost member with another host, then remove it', () => {
    const { steps } = recipe(hostsWithSpare, lost);
    expect(stepSummaries({ steps })).toEqual([
      'require replace-lost',
      'require replace-others',
      'require replace-java',
      'apply db-4',
      'apply db-1,db-2',
      'wait replace-whole',
      'run replace-finish-1',
      'run replace-finish-2',
      'run replace-finish-3',
      'remove',
    ]);
    expect(steps[3]).toMatchObject({ params: { replace: { 'db-4': '10.0.0.3' } } });
    expect(steps.filter(({ noReturn }) => noReturn != null)).toEqual([steps[3]]);
    const same = recipe(hosts, { recipe: 'replace', host: 'db-3' });
    expect(same.steps[3]).toMatchObject({ hosts: ['db-3'], params: { replace: { 'db-3': '10.0.0.3' } } });
    expect(stepSummaries(same)).not.toContain('remove');
  });

  test.each([
    ['a member that is up', 'replace-lost', { 'db-3': 'UN' }, 'it is UN'],
    ['a member that is not in the ring', 'replace-lost', { 'db-1': 'UN' }, 'it is not in the ring'],
    ['a member while another one is down', 'replace-others', { 'db-1': 'UN', 'db-2': 'DN' }, 'db-2 is DN'],
  ])('do not replace %s', (_, step, states, why) => {
    expect(judge(hostsWithSpare, lost, step, ring(states))).toEqual({ holds: false, why });
  });

  test('replace a member that is down while the others are up', () => {
    const states = ring({ 'db-1': 'UN', 'db-2': 'UN', 'db-3': 'DN' });
    for (const step of ['replace-lost', 'replace-others']) {
      expect(judge(hostsWithSpare, lost, step, states)).toEqual({ holds: true, why: '' });
    }
  });

  test('decommission the old member only after the new one has joined', () => {
    const order = stepSummaries(recipe(hostsWithSpare, { recipe: 'move', host: 'db-3', to: 'db-4' }));
    expect(order.indexOf('apply db-4')).toBeLessThan(order.indexOf('run move-leave'));
    expect(order).toContain('require move-healthy');
    expect(
      stepSummaries(recipe(hostsWithSpare, { recipe: 'move', host: 'db-3', to: 'db-4', former: 'begun' })),
    ).not.toContain('require move-healthy');
  });

  test('clean up after the new member has joined, and before the old one hands its ranges back', () => {
    const order = stepSummaries(recipe(hostsWithSpare, { recipe: 'move', host: 'db-3', to: 'db-4' }));
    expect(order.slice(order.indexOf('apply db-4') + 1, order.indexOf('run move-leave'))).toEqual([
      'run move-cleanup-1',
      'run move-cleanup-2',
    ]);
  });

  test('give the successor of a single member a seed', () => {
    const { steps } = recipe(['db-1', 'db-2'], { recipe: 'move', host: 'db-1', to: 'db-2' });
    expect(steps.find(({ does }) => does === 'apply')?.params).toEqual({ extraSeed: '10.0.0.1' });
  });

  test('warn about single-replica keyspaces, even if they could not be listed', () => {
    const notes = (decided: object) => recipe(hostsWithSpare, lost, decided).notes;
    const stale = expect.stringContaining('may miss recent writes');
    expect(notes({ singleCopy: [] })).toEqual([stale]);
    expect(notes({ singleCopy: ['one'] })).toEqual([
      expect.stringContaining('lose the rows that db-3 owned: one [code: single_copy_lost]'),
      stale,
    ]);
    expect(notes({})).toEqual([expect.stringContaining('no member could list the keyspaces'), stale]);
  });

  test('decommission a member only if enough replicas remain', () => {
    expect(stepSummaries(recipe(hostsWithSpare, { recipe: 'decommission', host: 'db-4' }))).toEqual([
      'require decommission-healthy',
      'run decommission-cleanup-1',
      'run decommission-cleanup-2',
      'run decommission-cleanup-3',
      'run decommission-leave',
      'apply db-1,db-2,db-3',
      'wait decommission-whole',
      'run decommission-finish-1',
      'run decommission-finish-2',
      'run decommission-finish-3',
      'remove',
    ]);
    expect(() => recipe(hosts, { recipe: 'decommission', host: 'db-3' })).toThrow(/needs 3 replicas, but only 2/);
    expect(() => recipe(['db-1'], { recipe: 'decommission', host: 'db-1' })).toThrow('only member');
  });
});
