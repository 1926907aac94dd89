import { findingLines } from './conversion.ts';

test.each([
  ['the filter x is not available', ': write it in filters.ts'],
  ['app: keys was not known in advance', ': copy it to project/, and add it to project.ts'],
  ['keys/a was not known in advance', ": add it to the site's project/"],
  ['Use a key: key is only known on the host', ': use t.onHost'],
  ['`with_x` needs a lookup that is not available', ': compute the items in TypeScript'],
  ['`throttle`: all hosts would run it at once', '. Set `rollout` in the site'],
  ['a condition has {{ }} in the middle: use the variable without the braces', ''],
])('the refusal "%s" has no advice about generated code', (cause, advice) => {
  expect(findingLines([{ role: 'app', at: 'tasks/main.yml:3', what: cause + advice }])).toBe(
    `  app tasks/main.yml:3: ${cause}\n`,
  );
});

test('a refusal cites no generated file', () => {
  expect(findingLines([{ role: 'site', at: 'site.ts', what: 'no' }])).toBe('  site: no\n');
});
