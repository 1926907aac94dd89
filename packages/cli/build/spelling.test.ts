import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT, sourceTexts } from './testing/source-text.ts';

/** Paths, schema names and audit actions keep their released spelling, and so does the install script, for older agents. */
const MISSPELT = /(?<![\w/`]|ssh-|agent\.cjs" )enrol(s|ments?)?(?![\w-]|\.\w)|\bweb[ -](UI|interface)\b/i;

test('messages and help say "enroll" and "web console"', () => {
  expect(sourceTexts(MISSPELT).filter(({ text }) => !/^[a-z]+$/.test(text))).toEqual([]);
});

test('the manual uses "enroll" and "web console"', () => {
  const pages = globSync(['*.md', 'docs/**/*.md', '{packages,roles,examples}/*/*.md'], { cwd: ROOT });
  expect(pages.length).toBeGreaterThan(100);
  expect(pages.filter((page) => /enrol(?!l)/.test(page))).toEqual([]);
  expect(pages.filter((page) => MISSPELT.test(readFileSync(join(ROOT, page), 'utf8')))).toEqual([]);
});
