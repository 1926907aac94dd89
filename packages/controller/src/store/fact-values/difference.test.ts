import * as fc from 'fast-check';
import { begins, diffFacts, isBeginning, isRealChange, undo } from './difference.ts';

const UNKNOWN = { unknown: 'not said by then' };

test('reports only the scalar that changed', () => {
  const before = { mem: { total: 1, swap: 2 }, hostname: 'a' };
  expect(diffFacts(before, { mem: { total: 3, swap: 2 }, hostname: 'a' })).toEqual([
    { path: 'mem.total', before: 1, after: 3 },
  ]);
  expect(diffFacts(before, before)).toEqual([]);
});

test('reports added, removed and modified list elements, matching them by name', () => {
  const user = (name: string, shell: string) => ({ name, shell });
  const before = { users: [user('ann', 'sh'), user('bob', 'sh'), user('eve', 'sh')] };
  const after = { users: [user('ann', 'sh'), user('bob', 'bash'), user('kim', 'sh')] };
  expect(diffFacts(before, after)).toEqual([
    { path: 'users', stood: 1, before: user('bob', 'sh'), stands: 1, after: user('bob', 'bash') },
    { path: 'users', stood: 2, before: user('eve', 'sh') },
    { path: 'users', stands: 2, after: user('kim', 'sh') },
  ]);
});

test('marks a newly reported group as beginning, and as unknown before that', () => {
  const changes = diffFacts({ a: 1 }, { a: 1, ports: [22] });
  expect(changes).toEqual([{ path: 'ports' }]);
  expect(changes.every(isBeginning)).toBe(true);
  expect(undo({ a: 1, ports: [22] }, changes, UNKNOWN)).toEqual({ a: 1, ports: UNKNOWN });
});

test('does not treat fields added by a later release as changes', () => {
  const before = {
    ports: [{ port: 22 }, { port: 80 }],
    cpu: { count: 1 },
    users: [{ name: 'a', keys: [{ type: 'x' }] }],
  };
  const after = {
    ports: [
      { port: 22, program: 'sshd' },
      { port: 80, program: 'nginx' },
    ],
    cpu: { count: 1, cores: 2 },
    users: [{ name: 'a', keys: [{ type: 'x', bits: 1 }] }],
  };
  const changes = diffFacts(before, after);
  expect(changes).toHaveLength(4);
  expect(changes.filter(isRealChange)).toEqual([]);
  expect(undo(after, changes, UNKNOWN)).toEqual({
    ports: [
      { port: 22, program: UNKNOWN },
      { port: 80, program: UNKNOWN },
    ],
    cpu: { count: 1, cores: UNKNOWN },
    users: [{ name: 'a', keys: [{ type: 'x', bits: UNKNOWN }] }],
  });
  const begun = (path: string) => changes.some((change) => begins(change, path));
  expect(['ports', 'ports.port', 'cpu.count', 'users.name'].map(begun)).toEqual([false, false, false, false]);
  expect(['ports.program', 'cpu.cores', 'users.keys.bits'].map(begun)).toEqual([true, true, true]);
  expect(
    diffFacts({ ports: [{ port: 22 }] }, { ports: [{ port: 23, program: 'x' }] }).filter(isRealChange),
  ).toHaveLength(2);
});

test('treats prototype property names as ordinary keys', () => {
  const before = JSON.parse('{"local":{"__proto__":{"a":1},"constructor":1}}');
  const after = JSON.parse('{"local":{"__proto__":{"a":2}}}');
  const undone = undo(after, diffFacts(before, after), UNKNOWN);
  expect(JSON.stringify(undone)).toBe(JSON.stringify(before));
});

test('diffs very long lists quickly, and records large changes as one replacement', () => {
  const many = (value: string) => ({ modules: Array<string>(60_000).fill(value) });
  const before = { modules: ['b', ...many('a').modules] };
  const started = process.cpuUsage();
  expect(diffFacts(before, many('a'))).toEqual([{ path: 'modules', stood: 0, before: 'b' }]);
  const changes = diffFacts(before, many('c'));
  expect(changes).toHaveLength(1);
  expect(undo(many('c'), changes, UNKNOWN)).toEqual(before);
  // CPU time in microseconds, so that a busy machine makes no difference. A quadratic diff would take minutes.
  expect(process.cpuUsage(started).user).toBeLessThan(10_000_000);
});

test('undo restores the original document after any change', async () => {
  const key = fc.constantFrom('a', 'b', 'a.b', '', 'name', 'path', 'unknown', '0');
  const { document } = fc.letrec((tie) => ({
    value: fc.oneof({ maxDepth: 4 }, fc.constantFrom(null, 0, 1, 'x', true), tie('list'), tie('document')),
    list: fc.array(tie('value'), { maxLength: 5 }),
    document: fc.dictionary(key, tie('value'), { maxKeys: 4 }),
  }));
  // Only `local` can have arbitrary keys. The release defines the keys of other groups.
  const groups = fc.record({ local: document });
  await fc.assert(
    fc.property(groups, groups, (before, after) => {
      const undone = undo(after as never, diffFacts(before as never, after as never), UNKNOWN);
      expect(undone).toEqual(before);
    }),
    { numRuns: 2_000 },
  );
});
