import { decide } from './decide.ts';

const FORMED = { founder: 'a', formed: true };
const decision = (record: object | null, ...members: readonly (readonly string[] | undefined)[]) =>
  decide(
    { use: 'db', params: { port: 5432 }, peers: [...'abc'].map((name) => ({ name })), record } as never,
    Object.fromEntries(
      members.map((value, index) => [
        'abc'[index],
        value ? { is: 'value', value } : { is: 'unknown', reason: 'offline' },
      ]),
    ),
  );

test('only the first member of a new cluster creates data', () => {
  expect(decision(null, [], [], []).creator).toBe('a');
  expect(decision(null, [], ['has-data'], []).creator).toBeNull();
  expect(() => decision(null, [], [], undefined)).toThrow('until c has been inspected');
});

test('a cluster that has lost all its data is never created again', () => {
  expect(decision(FORMED, [], [], [])).toMatchObject({ creator: null, isLost: true });
  expect(decision(null, [], ['was-member'], [])).toMatchObject({ creator: null, isLost: true });
  expect(decision(FORMED, [], [], undefined)).toMatchObject({ creator: null, isLost: false });
});

test('the members admit a new host before their own turn', () => {
  const member = ['has-data', 'was-member'];
  expect(decision(FORMED, member, member, []).admitting).toEqual(['a', 'b']);
  expect(decision(FORMED, member, member, member).admitting).toEqual([]);
});

test('a plan names the primary, and does not call existing data new', () => {
  expect(decision(null, [], [], []).planSummary).toEqual({ first: 'new cluster of 3; a is the primary' });
  expect(decision(null, [], ['has-data', 'primary'], []).planSummary).toEqual({
    first: 'takes over the existing cluster; b is the primary',
  });
  expect(decision(FORMED, ['has-data'], [], []).planSummary?.restart).toContain('hands over');
});
