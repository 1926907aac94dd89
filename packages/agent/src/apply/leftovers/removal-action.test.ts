import type { AnyProvider } from '@rolecall/resources';
import { MemoryHost, resource } from '../../testing/memory.ts';
import { removalActionOf } from './removal-action.ts';

const { setting } = new MemoryHost();
const provider: AnyProvider = { ...setting, holdsData: ({ name }) => name === 'disk' };
const fate = (name: string, remove?: 'always' | 'made'): string => {
  const declared = resource('setting', name, { name });
  return removalActionOf(remove === undefined ? declared : { ...declared, remove }, true, provider).is;
};

test('forgets a command that changes nothing', () => {
  const check: AnyProvider = { ...setting, action: 'run', changesNothing: () => true };
  expect(removalActionOf(resource('command', 'check'), true, check).is).toBe('forgotten');
});

test('keeps only the resources that hold data, unless their removal setting overrides that', () => {
  expect([fate('disk'), fate('note')]).toEqual(['kept', 'removed']);
  expect([fate('disk', 'always'), fate('disk', 'made')]).toEqual(['removed', 'removed']);
});
