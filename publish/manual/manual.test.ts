import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { brokenLinks } from './check-links.ts';
import { navigationOf } from './navigation.ts';
import { collectManual, type Manual } from './pages.ts';

function manualOf(files: Readonly<Record<string, string>>): Manual {
  const root = mkdtempSync(join(tmpdir(), 'manual-'));
  try {
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(root, name)), { recursive: true });
      writeFileSync(join(root, name), text);
    }
    return collectManual(root);
  } finally {
    rmSync(root, { recursive: true });
  }
}

test('turns links into routes, and linked files and directories into pages', () => {
  const { pages } = manualOf({
    'docs/README.md': '[`a`](how-to/a.md#b) [all](../examples) `calls[0](x)`',
    'docs/how-to/a.md': '# A',
    'examples/shop/site.ts': 'calls[0](x)',
  });
  expect(pages.get('/')?.markdown).toBe('[`a`](/how-to/a#b) [all](/examples) `calls[0](x)`');
  expect(pages.get('/examples')?.markdown).toContain('[shop](/examples/shop/site-ts)');
  expect(pages.get('/examples/shop/site-ts')?.markdown).toContain('calls[0](x)');
});

test('rejects a link to a missing file', () => {
  expect(() => manualOf({ 'docs/README.md': '[a](gone.md)' })).toThrow('docs/README.md: the link gone.md');
});

test('derives the navigation from the index', () => {
  const manual = manualOf({
    'docs/README.md': '# Docs\n\n## Start\n\n- [First](a.md), and [its role](../roles/b/README.md)\n',
    'docs/a.md': '# A',
    'roles/b/README.md': '# The `b` role',
  });
  const items = [
    { text: 'First', link: '/a' },
    { text: 'The b role', link: '/roles/b' },
  ];
  expect(navigationOf(manual)).toEqual([{ text: 'Start', collapsed: false, items }]);
});

test.each([
  ['<a href="/manual/a#here">', 0],
  ['<a href="https://example.net/">', 0],
  ['<a href="/manual/a#gone">', 1],
  ['<a href="#here">', 1],
  ['<a href="/manual/gone">', 1],
  ['<img src="https://example.net/badge.svg">', 1],
])('%s has %i broken links', (html, count) => {
  const files = { 'index.html': html, 'a.html': '<h2 id="here">' };
  expect(brokenLinks(new Map(Object.entries(files)))).toHaveLength(count);
});
