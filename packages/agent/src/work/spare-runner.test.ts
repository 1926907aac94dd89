import type { Catalog } from '@rolecall/protocol';
import { providers } from '@rolecall/resources/providers';
import type { Bound } from '../engine/bound.ts';
import { notePlanned, spareDemand } from './spare-runner.ts';

/** Whether a spare is wanted at the start, and during which writes. */
function demandOf(kinds: readonly (keyof typeof providers)[], changing?: readonly number[]) {
  const catalog = {} as Catalog;
  if (changing !== undefined) notePlanned(catalog, new Set(changing));
  const resources = kinds.map((kind, index) => ({ index, provider: providers[kind], resource: {} }) as Bound);
  const { atStart, during } = spareDemand(catalog, resources);
  return { atStart, during: [...kinds.keys()].filter(during) };
}

test('a spare is kept from the start up to the last planned change that runs a command', () => {
  expect(demandOf(['file', 'command', 'command', 'file', 'service'], [0, 1, 2, 3])).toEqual({
    atStart: true,
    during: [0, 1],
  });
});

test('no spare is started where only files are planned to change', () => {
  expect(demandOf(['file', 'service'], [0])).toEqual({ atStart: false, during: [] });
});

test('neighbours that are written together share one runner', () => {
  expect(demandOf(['user', 'user', 'service', 'service'], [0, 1, 2, 3]).during).toEqual([0, 1]);
});

test('without a plan, the first write starts a spare', () => {
  expect(demandOf(['file', 'service'])).toEqual({ atStart: false, during: [0] });
});

test('a reboot never waits for a spare', () => {
  expect(demandOf(['command', 'reboot', 'command'], [0, 1, 2])).toEqual({ atStart: false, during: [] });
});
