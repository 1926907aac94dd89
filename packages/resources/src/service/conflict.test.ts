import { kinds } from '../kinds.ts';
import { clashOf } from './conflict.ts';

const clash = (declared: object, other: object) => {
  const [first, second] = [declared, other].map((overrides) =>
    kinds.service.params.parse({ name: 'nginx', ...overrides }),
  );
  return [clashOf(first ?? {}, second ?? {}), clashOf(second ?? {}, first ?? {})];
};

test.each([
  ['reload it for files of their own', { running: true, reloadOn: ['file:/a'] }, { reloadOn: ['file:/b'] }],
  ['reload it with and without a command', { reloadCommand: ['true'] }, { reloadOn: ['file:/b'] }],
  ['state different things', { enabled: true }, { running: true, restart: 'now' }],
])('two roles may %s', (_what, declared, other) => expect(clash(declared, other)).toEqual([undefined, undefined]));

test.each([
  ['`running`', { running: true }, { running: false }],
  ['`masked`', { masked: true }, { running: true }],
  ["`restart: 'later'`", { restart: 'later', restartOn: ['file:/a'] }, { restartOn: ['file:/b'] }],
  ['`reloadCommand`', { reloadCommand: ['true'] }, { reloadCommand: ['false'] }],
])('two declarations conflict if they disagree on %s', (what, declared, other) =>
  expect(clash(declared, other)).toEqual([what, what]),
);
