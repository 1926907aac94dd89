import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { knownPaths } from '../store/fact-values/paths.ts';
import { checkedQuery } from './select.ts';

const page = (name: string) => readFileSync(join(import.meta.dirname, '../../../../docs/how-to', name), 'utf8');

/** The last code cell in each table row. Operators are listed before their examples. */
const EXPRESSIONS = [...page('fleet/expressions.md').matchAll(/^\|(?: [^|]+ \|)? `([^`]+)` \| [^|]+ \|$/gm)].flatMap(
  ([, expression = '']) => expression,
);

test('finds examples in the manual', () => expect(EXPRESSIONS.length).toBeGreaterThan(30));

test.each(EXPRESSIONS)('parses the documented example %s', (expression) => {
  expect(() => checkedQuery(expression)).not.toThrow();
});

test('documents every fact', () => {
  const rows = page('fleet/facts.md')
    .split('\n')
    .filter((line) => line.startsWith('| `'));
  const paths = [...knownPaths].filter((path) => !/^(host|address|linked|role)$/.test(path));
  expect(paths.length).toBeGreaterThan(100);
  for (const [group, ...names] of paths.map((path) => path.split('.'))) {
    const row = rows.find((line) => line.startsWith(`| \`${group}\``)) ?? `no row for ${group}`;
    for (const name of [group, ...names]) expect(row).toContain(`\`${name}\``);
  }
});
