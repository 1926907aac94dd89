import type { RunEventOf } from '@rolecall/protocol';
import { NOT_CONFIGURED, NOT_INSTALLED } from '@rolecall/protocol/package-transaction';
import { unfinishedPackages } from './shortfalls.ts';

test.each([
  [NOT_INSTALLED, false, ['a']],
  [NOT_INSTALLED, true, ['a']],
  [NOT_CONFIGURED, false, ['a']],
  [NOT_CONFIGURED, true, []],
  ['Held back (on hold)', false, []],
])('after the warning "%s" (upgraded: %s), packages are unfinished on %j', (warning, upgrades, hosts) => {
  const updates = { kind: 'packageUpdates', key: 'all' };
  const planned = {
    instance: 'system-packages@a',
    warnings: [{ ...updates, sentence: `${warning}: app` }],
    changes: upgrades ? [{ ...updates, action: 'update' }] : [],
  } as RunEventOf<'planned'>;
  expect(unfinishedPackages([planned]).hosts).toEqual(hosts);
});
