import { hintText } from './hint-text.ts';

test.each(['controller preflight', 'controller upgrade db --site'])(
  'fills in the file after %s, and says so',
  (command) => {
    expect(hintText(`run: ${command} SITE`)).toBe(`(assuming that the site's file is site.ts) run: ${command} site.ts`);
  },
);

test('leaves other hints unchanged', () => {
  expect(hintText('set SITE in the environment')).toBe('set SITE in the environment');
});
