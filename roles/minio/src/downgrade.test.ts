import { refuseDowngrade, undatedWarnings } from './downgrade.ts';

const change =
  (installed: string, version: string, allowDowngrade = false) =>
  () =>
    refuseDowngrade({ release: { version, sha256: '' }, allowDowngrade }, { 'm-2': { is: 'value', value: installed } });

test.each([
  ['2026-02-12', '2025-09-07'],
  ['RELEASE.2026-02-12T20-18-48Z', 'RELEASE.2026-02-12T08-00-00Z'],
  ['20260212201848.0.0', '2026-02-11'],
])('rejects going from %s to %s unless the site allows it', (installed, version) => {
  expect(change(installed, version)).toThrow(`cannot downgrade MinIO on m-2 from ${installed} to ${version}`);
  expect(change(installed, version, true)).not.toThrow();
});

test.each([
  ['2026-02-12', '2026-02-13'],
  ['RELEASE.2026-02-12T20-18-48Z', '2026-02-12'],
  ['2026-02-12', 'RELEASE.2026-02-12T20-18-48Z'],
  ['2026-02-12', 'patched'],
])('allows going from %s to %s', (installed, version) => {
  expect(change(installed, version)).not.toThrow();
});

test.each([
  ['2026-02-12', 'patched', 1],
  ['patched', '2026-02-12', 1],
  ['patched', 'patched', 0],
  ['2026-02-12', '2026-02-13', 0],
])('going from %s to %s gives %i warnings about a missing date', (value, version, count) => {
  const params = { release: { version, sha256: '' }, allowDowngrade: false };
  expect(undatedWarnings(params, { 'm-2': { is: 'value', value } })).toHaveLength(count);
});
