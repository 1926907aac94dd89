import { drillParams, recipe, stepSummaries } from './testing/recipe.ts';
import { hosts } from './testing/site.ts';

const given = (parts: number) => ({
  from: 'b'.repeat(64),
  ...Object.fromEntries(
    Array.from({ length: parts }, (_, index) => [
      `part-${index + 1}`,
      `cassandra.db-${index + 1}.tar=${`${index % 10}`.repeat(64)}`,
    ]),
  ),
});

describe('a restore', () => {
  test('creates an empty cluster on hosts without data, and imports all parts on each member', () => {
    const { steps } = recipe(['db-7', 'db-8'], { recipe: 'restore', given: given(3) });
    expect(stepSummaries({ steps })).toEqual([
      'require restore-empty-1',
      'require restore-empty-2',
      'require restore-java-1',
      'require restore-java-2',
      'run restore-check-1-1',
      'run restore-check-2-1',
      'apply db-7,db-8',
      'run restore-begin-1',
      'run restore-begin-2',
      'run restore-schema',
      'wait restore-agreed',
      'run restore-take-in-1-1',
      'run restore-take-in-2-1',
      'run restore-compare-1',
      'run restore-compare-2',
      'run restore-settle-1',
      'run restore-settle-2',
      'run restore-finish-1',
      'run restore-finish-2',
    ]);
    expect(steps.filter(({ noReturn }) => noReturn != null)).toEqual([steps[6]]);
    expect([steps[9]?.on, steps[9]?.fetches]).toEqual([['db-7'], ['b'.repeat(64)]]);
    expect(steps[12]?.fetches).toEqual(['0', '1', '2'].map((sum) => sum.repeat(64)));
    const commands = steps[12]?.run?.map(({ key }) => key) ?? [];
    expect([commands.length, new Set(commands).size]).toEqual([6, 6]);
  });

  test('fetches manifests for the check, and does not import them', () => {
    const manifest = 'c'.repeat(64);
    const parts = { ...given(1), 'part-2': `cassandra.db-1.manifest=${manifest}` };
    const steps = recipe(['db-7'], { recipe: 'restore', given: parts }).steps.filter(({ fetches }) =>
      fetches?.includes(manifest),
    );
    expect(stepSummaries({ steps })).toEqual(['run restore-check-1-1']);
  });

  test('imports many parts in batches', () => {
    const order = stepSummaries(recipe(['db-7'], { recipe: 'restore', given: given(40) }));
    expect(order.filter((step) => step.includes('take-in'))).toEqual([
      'run restore-take-in-1-1',
      'run restore-take-in-1-2',
      'run restore-take-in-1-3',
    ]);
  });

  test.each<[string, Readonly<Record<string, string>>, string]>([
    ['without a backup', {}, 'specify the backup to restore cassandra from: --from cassandra.backup'],
    [
      'from a backup without its parts',
      { from: 'b'.repeat(64) },
      'no backup parts are stored with the artifact given in --from',
    ],
    [
      'from the part of a single member',
      { from: 'b'.repeat(64), 'part-1': `cassandra.backup=${'c'.repeat(64)}` },
      "--from refers to a single member's part",
    ],
    ['from a part with a path', { from: 'b'.repeat(64), 'part-1': `../x=${'c'.repeat(64)}` }, 'expected NAME=CHECKSUM'],
  ])('%s is rejected', (_, invalid, message) => {
    expect(() => recipe(hosts, { recipe: 'restore', given: invalid })).toThrow(message);
  });
});

describe('a drill', () => {
  const names = ['spare-1', 'spare-2'];

  test('measures every part of a large backup within the limit of 64 actions for each step', () => {
    const actions = recipe(names, { recipe: 'drill', given: given(20) }).steps.map(({ run }) => run ?? []);
    expect(Math.max(...actions.map(({ length }) => length))).toBeLessThanOrEqual(64);
    expect(actions.flat().filter(({ key }) => key.includes('prove measure'))).toHaveLength(20);
  });

  test('is reversible, measures the parts on one member, and ends with verification', () => {
    const { steps } = recipe(names, { recipe: 'drill', given: given(3) });
    expect(stepSummaries({ steps })).toEqual([
      'require drill-empty-1',
      'require drill-empty-2',
      'require drill-java-1',
      'require drill-java-2',
      'run drill-check-1-1',
      'run drill-check-2-1',
      'apply spare-1,spare-2',
      'run drill-begin-1',
      'run drill-begin-2',
      'run drill-schema',
      'wait drill-agreed',
      'run drill-take-in-1-1',
      'run drill-take-in-2-1',
      'run drill-compare-1',
      'run drill-compare-2',
      'run drill-settle-1',
      'run drill-settle-2',
      'run drill-prove',
    ]);
    expect(steps.filter(({ noReturn }) => noReturn != null)).toEqual([]);
    const keys = (step: number) => steps[step]?.run?.map(({ key }) => key).join('; ') ?? '';
    expect([keys(11), keys(12)]).toEqual([
      expect.stringMatching(/adopt-mode (\S+); \S+cassandra-prove measure \1/),
      expect.not.stringContaining('measure'),
    ]);
    expect(keys(9)).toContain('--copies=2');
    expect(keys(17)).toContain('all cassandra.db-1.tar cassandra.db-2.tar cassandra.db-3.tar');
  });

  test('caps replication at the host count and references no real members', () => {
    const more = {
      keyspaces: { app: {}, small: { replication: 1 } },
      seeds: ['db-1'],
      replace: { 'db-4': '10.0.0.9' },
    };
    expect(drillParams(names, more)).toEqual({
      ...{ seeds: names, replace: {}, settings: {}, clientTls: null },
      keyspaces: { app: { replication: 2 }, small: { replication: 1 } },
    });
  });
});
