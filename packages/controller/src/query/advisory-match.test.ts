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

test.each([
  ['8.0.5-1.el9', undefined],
  ['8.0.4-1.el9', '8.0.5-1.el9'],
  ['8.1.5-1.module_el9+1', undefined],
  ['8.1.4-1.module_el9+1', '0:8.1.5-1.module_el9+1'],
  ['8.2.9-1.module_el9+1', '8.3.5-1.module_el9+1'],
])('compares %s with the fix for its own module stream, if there is one', (version, expected) => {
  const fixes = ['8.0.5-1.el9', '0:8.1.5-1.module_el9+1', '8.3.5-1.module_el9+1'];
  const entries = fixes.map((fixed) => ({ ranges: [[start, { fixed }]], versions: [] }));
  expect(matchPackage('almalinux:9', { name: 'php', binaries: [], versions: [version] }, entries)?.fixed).toBe(
    expected,
  );
});
