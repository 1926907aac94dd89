import type { RangeEvent } from '@rolecall/protocol/api/vulnerabilities';
import type { SourcePackage } from '@rolecall/protocol/source-packages';
import { matchPackage } from './advisory-match.ts';

const start = { introduced: '0' };

test.each<[string, Partial<SourcePackage>, RangeEvent[], string | undefined]>([
  ['an older backport', { versions: ['1:9.2p1-2+deb12u2'] }, [start, { fixed: '1:9.2p1-2+deb12u3' }], 'fix-available'],
  ['a later backport', { versions: ['1:9.2p1-2+deb12u10'] }, [start, { fixed: '1:9.2p1-2+deb12u3' }], undefined],
  ['a version below zero', { versions: ['0~1'] }, [start], 'no-fix'],
  ['the last affected version', {}, [start, { last_affected: '2' }], 'no-fix'],
  ['a version after the last affected', {}, [start, { last_affected: '1' }], undefined],
  ['a regression in unsorted events', {}, [{ introduced: '2' }, { fixed: '1' }, start], 'no-fix'],
  ['a version at the limit', {}, [start, { limit: '2' }], undefined],
  ['one outdated binary', { versions: ['2', '1'] }, [start, { fixed: '2' }], 'fix-available'],
  ['a replaced library', { replaced: true }, [start, { fixed: '2' }], 'restart-needed'],
  ['an old running kernel', { versions: ['1', '2'], kernel: '1' }, [start, { fixed: '2' }], 'restart-needed'],
  ['an old unused kernel', { versions: ['1', '2'], kernel: '2' }, [start, { fixed: '2' }], undefined],
])('classifies %s', (_, installed, events, state) => {
  const source = { name: 'x', binaries: [], versions: ['2'], ...installed };
  expect(matchPackage('debian:12', source, [{ ranges: [events], versions: [] }])?.state).toBe(state);
});
