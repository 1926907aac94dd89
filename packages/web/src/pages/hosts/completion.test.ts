import { completeExpression } from './completion.ts';

const PATHS = ['os.name', 'os.codename', 'mem.total', 'mounts.path', 'mounts.size', 'disks.size'];

// `|` marks the caret.
test.each([
  ['mem|', ['mem.total|', 'memory|']],
  ['CODE|', ['os.codename|']],
  ['cpus > 1 and os.|', ['cpus > 1 and os.name|', 'cpus > 1 and os.codename|']],
  ['not (os.c|xx = a)', ['not (os.codename| = a)']],
  ['any(mounts, (path = "(") and s|', ['any(mounts, (path = "(") and size|']],
  ['any(mounts, size > 1) or d|', ['any(mounts, size > 1) or disks.size|']],
  ['os.name = m|', []],
  ['os.name in (a, m|', []],
  ['os.name = "a and m|', []],
  ['mem.total > 4 m|', []],
])('completes %s', (typed, expected) => {
  const found = completeExpression(typed.replace('|', ''), typed.indexOf('|'), PATHS);
  expect(found.map(({ text, caret }) => `${text.slice(0, caret)}|${text.slice(caret)}`)).toEqual(expected);
});
