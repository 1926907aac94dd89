import { sourceTexts } from './testing/source-text.ts';

/** Paths, schema names and audit actions keep their released spelling, and so does the agent's own `enrol` command. */
const MISSPELT = /(?<![\w/`]|ssh-|agent |agent\.cjs" )enrol(s|ments?)?(?![\w-]|\.\w)|\bweb[ -](UI|interface)\b/i;

test('messages and help say "enroll" and "web console"', () => {
  expect(sourceTexts(MISSPELT).filter(({ text }) => !/^[a-z]+$/.test(text))).toEqual([]);
});
