import { debOrigins, ownRpms, releaseIndexes, sourceAliases, withSeveralMaintainers } from './package-origins.ts';

const OWN = 'http://mirror/ubuntu noble/main amd64 Packages';
const VENDOR = 'https://vendor/deb noble/main amd64 Packages';

test.each([
  ['v=24.04,o=Ubuntu,a=noble-security,n=noble,l=Ubuntu', [OWN]],
  ['v=24.04,o=UbuntuESMApps,a=noble-apps-security,n=noble', [OWN]],
  ['v=24.04,o=UbuntuFIPSUpdates,a=noble-updates,n=noble', []],
  ['v=24.04,o=Ubuntu,a=noble-backports,n=noble', []],
  ['v=22.04,o=Ubuntu,a=jammy,n=jammy', []],
  ['v=24.04,o=LP-PPA-someone,a=noble,n=noble', []],
])('decides whether %s is part of Ubuntu 24.04', (release, expected) => {
  expect(releaseIndexes(`Package files:\n 500 ${OWN}\n     release ${release}\n`, 'VERSION_CODENAME=noble')).toEqual(
    expected,
  );
});

const offer = (version: string, index: string): string => `     ${version} 500\n        500 ${index}\n`;
const installed = (version: string, index?: string): string =>
  ` *** ${version} 100\n${index ? `        500 ${index}\n` : ''}        100 /var/lib/dpkg/status\n`;
const policy = (name: string, table: string): string => `${name}:\n  Version table:\n${table}`;

test.each([
  ['the current version', offer('3', VENDOR) + installed('2', OWN), 'release'],
  ['a version that the archive has replaced', offer('3', OWN) + installed('2'), 'superseded'],
  ["a vendor's version", installed('2', VENDOR) + offer('1', OWN), 'other'],
  ['a version that either may have replaced', offer('4', VENDOR) + offer('3', OWN) + installed('2'), 'other'],
  ['a newer version from a file', installed('2') + offer('1', OWN), 'other'],
  ['a package that no repository has', installed('2'), 'other'],
])('finds the origin of %s', (_, table, expected) => {
  expect(debOrigins([OWN], policy('redis:i386', table), '6.1')).toEqual([{ name: 'redis:i386', origin: expected }]);
});

test('a kernel that no repository has matters only while it is running', () => {
  const text = policy('linux-image-6.1.0-2', installed('1')) + policy('linux-image-6.12.0-1', installed('2'));
  expect(debOrigins([OWN], text, '6.12.0-1').map(({ origin }) => origin)).toEqual(['release', 'other']);
});

test("recognises a vendor's old package by its maintainer", () => {
  const records = [
    ['nginx', 'Ubuntu Developers <devel@ubuntu.example>'],
    ['nginx', 'Vendor <packaging@vendor.example>'],
    ['curl', 'Ubuntu Developers <devel@ubuntu.example>'],
    ['curl', 'Ubuntu Core Developers <devel@ubuntu.example>'],
  ].map(([name, maintainer]) => `Package: ${name}\nMaintainer: ${maintainer}\n\n`);
  expect(withSeveralMaintainers(records.join(''))).toEqual(['nginx']);
});

test("finds the distribution's source name for a vendor's package", () => {
  const records = 'Package: podman\nSource: libpod (4.3.1)\n\nPackage: podman\n\nPackage: shop\nSource: shops\n\n';
  expect(sourceAliases(records, new Set(['podman', 'shop']))).toEqual(['libpod', 'podman']);
  expect(sourceAliases(records, new Set())).toEqual([]);
});

test('judges an RPM by its vendor', () => {
  expect(ownRpms('bash Red Hat, Inc.\nhtop Fedora Project\nshop (none)')).toEqual(['bash']);
});
