import { existsSync, globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { anchorOf } from '../../publish/manual/markdown.ts';

const ROOT = join(import.meta.dirname, '../..');
const pages = globSync('**/*.md', { cwd: ROOT, exclude: (name) => /node_modules|^\.|(^|\/)dist$/.test(name) });

/** Returns a page without its code blocks, which could otherwise be mistaken for links and headings. */
const proseOf = (page: string): string => readFileSync(join(ROOT, page), 'utf8').replace(/^```.*?^```/gms, '');

const anchorsOf = (page: string): string[] =>
  [...proseOf(page).matchAll(/^#+ (.*)$/gm)].map(([, heading]) => anchorOf(heading ?? ''));

const brokenIn = (page: string): string[] =>
  [...proseOf(page).matchAll(/\]\(([^)\s]+)\)/g)].flatMap(([, link = '']) => {
    if (/^[a-z]+:/.test(link)) return [];
    const [path = '', anchor] = link.split('#');
    const target = path === '' ? page : join(dirname(page), path);
    if (!existsSync(join(ROOT, target))) return [`${page}: ${link} leads to no file`];
    if (anchor !== undefined && !anchorsOf(target).includes(anchor)) return [`${page}: ${link} leads to no heading`];
    return [];
  });

test('links between pages point to existing files and headings', () => {
  expect(pages.length).toBeGreaterThan(50);
  expect(pages.flatMap(brokenIn)).toEqual([]);
});
