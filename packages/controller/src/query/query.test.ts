import { matchesGlob } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import * as fc from 'fast-check';
import { checkLists } from './check-lists.ts';
import { checkPaths } from './check-paths.ts';
import { evaluate } from './evaluate.ts';
import type { Comparison, Expression } from './expression.ts';
import { literal } from './literal.ts';
import { parseQuery } from './parse.ts';
import { printQuery } from './print.ts';
import { QueryError } from './query-error.ts';
import { withTypes } from './typed.ts';

const document = {
  host: 'db-1',
  role: ['cassandra', 'node-exporter'],
  label: { tier: 'app' },
  linked: true,
  mem: { total: 8 * 2 ** 30, swap: 0 },
  os: { codename: 'jammy', version: '22.04' },
  kernel: { release: '6.1.0~rc1-1' },
  disks: [
    { name: 'sda', size: 1e12 },
    { name: 'sdb', size: 4e12 },
  ],
  time: { unknown: 'timedatectl did not answer' },
  services: { running: ['nginx.service', 'app@1.service'], failed: [] },
};
const verdict = (query: string) => evaluate(withTypes(query, parseQuery(query)), () => document);

test.each([
  'role=cassandra and mem.total <= 8GiB and os.codename in (focal, jammy)',
  'role = node-exporter',
  'label.tier=app',
  'host ~ "db-*"',
  'db-1 or web-*',
  'db-?',
  '*',
  'all',
  'mem.total > 7.9GiB',
  'mem.total = "8GiB"',
  'mem.swap exists',
  'disks exists and os exists and disks.size exists',
  'not containers exists',
  'services.running = nginx',
  'services.running in (nginx.service)',
  'services.running = app@1 and services.running != ngin',
  'os.version >= 9.10 and os.version < 22.10',
  'disks.size > 2TB',
  'not disks.name = sdc',
  'not (role = redis or role = minio)',
  'label.zone != a',
  'not label.zone exists',
  'linked = true',
  'os.codename == jammy',
  'any(disks, name = sda and size < 2TB)',
  'all(disks, name ~ "sd?")',
  'count(disks) = 2 and count(role) > 1',
  'kernel.release = 6.1.0~rc1-1 and role~cassandra',
  'count(disks, size > 2TB or name = sda) >= 2',
  'not any(disks, name = sda and size > 2TB)',
])('%s selects the host', (query) => {
  expect(verdict(query)).toBe(true);
});

test.each([
  'mem.total < 8GiB',
  'web-*',
  'label.zone < 3',
  'role != cassandra',
  'os.name > 5MB and db-2',
  'any(disks, name = sda and size > 2TB)',
  'all(disks, size > 2TB)',
  'count(disks, name = sdc) > 0',
])('%s does not select the host', (query) => {
  expect(verdict(query)).toBe(false);
});

test('treats an unreadable fact as unknown, even when negated', () => {
  expect(verdict('time.zone = UTC')).toBeUndefined();
  expect(verdict('not time.zone = UTC')).toBeUndefined();
  expect(verdict('time.zone = UTC or db-1')).toBe(true);
  expect(verdict('count(mounts) = 0')).toBeUndefined();
  expect(verdict('not any(time, zone = UTC)')).toBeUndefined();
});

test('decides on a truncated list only if the missing elements cannot change the result', () => {
  const updates = { packages: [{ name: 'openssl' }, { name: 'vim' }, { unknown: '12 more' }] };
  const known = (query: string) => evaluate(parseQuery(query), () => ({ updates }));
  expect(known('any(updates.packages, name = vim)')).toBe(true);
  expect(known('any(updates.packages, name = emacs)')).toBeUndefined();
  expect(known('all(updates.packages, name = vim)')).toBe(false);
  expect(known('count(updates.packages) >= 2')).toBe(true);
  expect(known('count(updates.packages) > 2')).toBeUndefined();
  expect(known('count(updates.packages) < 2')).toBe(false);
  expect(known('count(updates.packages) = 2')).toBeUndefined();
});

test.each([
  ['mem.total <', 12, 'expected a value'],
  ['mem.total < 8GiB and', 21, 'unexpected end of input'],
  ['(role = a', 10, 'expected ")"'],
  ['role = a)', 9, 'expected "and", "or" or end of input, found ")"'],
  ['mem.total', 10, 'expected = != < <= > >= ~ in or exists after "mem.total"'],
  ['host ~ "db', 8, 'unterminated string: missing closing "'],
  ['a in b', 6, 'expected "(", found "b"'],
  ['and', 1, 'unexpected "and"'],
  ['', 1, 'unexpected end of input'],
  ['role = a ! b', 10, 'unexpected character "!"'],
  ['any(mounts)', 11, 'expected "," and a condition after any(mounts'],
  ['any(mounts, ext4)', 17, 'expected = != < <= > >= ~ in or exists after "ext4"'],
  ['count(mounts)', 14, 'expected = != < <= > or >= and a number after "count(…)"'],
  ['count(mounts) > many', 17, 'expected a number, found "many"'],
  ['all(mounts, size > 1', 21, 'expected ")"'],
])('rejects %s at column %d', (query, column, problem) => {
  expect(() => parseQuery(query)).toThrow(
    expect.objectContaining({ column, message: expect.stringContaining(problem) }),
  );
});

test('rejects an unknown path and suggests the closest one', () => {
  const query = 'mem.totl < 1 and label.x=1';
  expect(() => checkPaths(query, parseQuery(query))).toThrow(
    expect.objectContaining({ column: 1, hint: 'did you mean mem.total?' }),
  );
  expect(() => checkPaths('', parseQuery('role=a and disks.size > 1 and address ~ "10.*"'))).not.toThrow();
});

test.each([
  ['any(mem.total, size > 1)', 5, '"mem.total" is not a list', 'did you mean'],
  ['mem.total > 1 or any(mounts, tpye = ext4)', 30, 'elements of mounts have no field "tpye"', 'did you mean type?'],
  ['count(mount) > 5', 7, '"mount" is not a list', 'did you mean mounts?'],
  ['any(role, name = a)', 11, 'elements of role have no field "name"', 'role = VALUE'],
])('rejects the invalid list operation %s', (query, column, problem, hint) => {
  expect(() => checkLists(query, parseQuery(query))).toThrow(
    expect.objectContaining({
      column,
      message: expect.stringContaining(problem),
      hint: expect.stringContaining(hint),
    }),
  );
});

test('limits the nesting depth', () => {
  const deep = (n: number) => `${'('.repeat(n)}*${')'.repeat(n)}`;
  expect(parseQuery(deep(64))).toEqual({ is: 'all' });
  expect(() => parseQuery(deep(65))).toThrow('nested more than 64 levels deep');
  expect(() => parseQuery('not '.repeat(100_000))).toThrow(QueryError);
});

test('throws only ControllerError for arbitrary input', async () => {
  const typed = fc.oneof(
    fc.string({ unit: 'binary' }),
    fc
      .array(
        fc.constantFrom(
          '(',
          ')',
          'a.b',
          '=',
          'in',
          'not',
          'and',
          'or',
          '"',
          "'",
          ',',
          '8GiB',
          '~',
          '!',
          '\\',
          ' ',
          'any',
          'count',
          'disks',
          'name',
        ),
        {
          maxLength: 40,
        },
      )
      .map((words) => words.join(' ')),
  );
  await fc.assert(
    fc.property(typed, (text) => {
      try {
        const expression = parseQuery(text);
        checkPaths(text, expression);
        checkLists(text, expression);
        evaluate(expression, () => document);
      } catch (error) {
        expect(error).toBeInstanceOf(ControllerError);
      }
    }),
    { numRuns: 2_000 },
  );
});

const path = fc.constantFrom('host', 'mem.total', 'label.tier', 'os.codename');
const word = fc.oneof(fc.constantFrom('8GiB', 'jammy', 'and', 'true', '1.50', '-3', 'a b', ''), fc.string());
const value = fc.tuple(word, fc.boolean()).map(([text, quoted]) => literal(text, quoted));
const leaf: fc.Arbitrary<Expression> = fc.oneof(
  fc.constant({ is: 'all' as const }),
  fc.record({ is: fc.constant('exists' as const), path, column: fc.constant(0) }),
  fc.record({
    is: fc.constant('in' as const),
    path,
    values: fc.array(value, { minLength: 1, maxLength: 4 }),
    column: fc.constant(0),
  }),
  fc.record({
    is: fc.constant('compare' as const),
    path,
    how: fc.constantFrom<Comparison>('=', '!=', '<', '<=', '>', '>=', '~'),
    value,
    column: fc.constant(0),
  }),
);
const expression: fc.Arbitrary<Expression> = fc.letrec<{ tree: Expression }>((tie) => ({
  tree: fc.oneof(
    { maxDepth: 4 },
    leaf,
    fc.record({
      is: fc.constantFrom('and' as const, 'or' as const),
      parts: fc.array(tie('tree'), { minLength: 2, maxLength: 3 }),
    }),
    fc.record({ is: fc.constant('not' as const), part: tie('tree') }),
    fc.record({
      is: fc.constant('elements' as const),
      which: fc.constantFrom('any' as const, 'all' as const),
      path,
      part: tie('tree'),
      column: fc.constant(0),
    }),
    fc.record(
      {
        is: fc.constant('count' as const),
        path,
        part: tie('tree'),
        how: fc.constantFrom<Comparison>('=', '!=', '<', '<=', '>', '>='),
        value: fc.nat(1_000).map((number) => literal(`${number}`, false)),
        column: fc.constant(0),
      },
      { requiredKeys: ['is', 'path', 'how', 'value', 'column'] },
    ),
  ),
})).tree;

/** Normalises a query for comparison by zeroing its columns. */
const withoutColumns = (query: Expression) =>
  JSON.parse(JSON.stringify(query, (key, inner) => (key === 'column' ? 0 : inner)));

test('round-trips through printQuery and parseQuery', async () => {
  await fc.assert(
    fc.property(expression, (query) => {
      expect(withoutColumns(parseQuery(printQuery(query)))).toEqual(withoutColumns(query));
    }),
  );
});

test('matches globs like the equivalent regular expression, without catastrophic backtracking', async () => {
  const letters = fc.array(fc.constantFrom('a', 'b', '*', '?'), { maxLength: 8 }).map((all) => all.join(''));
  await fc.assert(
    fc.property(letters, fc.array(fc.constantFrom('a', 'b'), { maxLength: 8 }), (pattern, text) => {
      const same = new RegExp(`^${pattern.replaceAll('?', '.').replaceAll(/\*+/g, '.*')}$`);
      expect(matchesGlob(pattern, text.join(''))).toBe(same.test(text.join('')));
    }),
  );
  expect(matchesGlob(`${'*a'.repeat(100)}*b`, 'a'.repeat(1_024))).toBe(false);
});
