import { parseOsv } from './osv.ts';

const record = (ecosystem: string, events: object[] = [{ introduced: '0' }]) => ({
  id: 'USN-1-1',
  modified: '2026-01-01T00:00:00.123456Z',
  upstream: ['UBUNTU-CVE-2026-1000'],
  related: ['CVE-2026-2000'],
  affected: [{ package: { ecosystem, name: 'x' }, ranges: [{ type: 'ECOSYSTEM', events }] }],
});

test.each([
  ['Debian:12', 'debian:12'],
  ['Ubuntu:Pro:22.04:LTS', 'ubuntu:22.04'],
  ['AlmaLinux:10', 'almalinux:10'],
  ['Rocky Linux:9', 'rocky:9'],
  ['Red Hat:enterprise_linux:9::appstream', 'rhel:9'],
])('reads a record for %s', (ecosystem, release) => {
  expect(parseOsv(record(ecosystem), new Set())).toMatchObject({ cves: ['CVE-2026-1000'], affected: [{ release }] });
});

test('reports other ecosystems, empties withdrawn records, and rejects unknown events', () => {
  const skipped = new Set<string>();
  expect(parseOsv(record('npm'), skipped).affected).toEqual([]);
  expect([...skipped]).toEqual(['npm']);
  expect(parseOsv({ ...record('Debian:12'), withdrawn: '2026-01-01T00:00:00Z' }, skipped).affected).toEqual([]);
  expect(() => parseOsv(record('Debian:12', [{ introduced: '0' }, { patched: '1' }]), skipped)).toThrow();
});

test('a bug fix erratum counts only if it names a CVE, even just in a link', () => {
  const erratum = { ...record('AlmaLinux:9'), id: 'ALBA-2026:1', upstream: [], related: [] };
  expect(parseOsv(erratum, new Set()).affected).toEqual([]);
  const references = [{ type: 'REPORT', url: 'https://example.org/cve/CVE-2026-3000' }];
  expect(parseOsv({ ...erratum, references }, new Set())).toMatchObject({ cves: ['CVE-2026-3000'], affected: [{}] });
});

test('keeps a withdrawn Ubuntu record, unless its CVE was rejected', () => {
  const parse = (more: object) =>
    parseOsv({ ...record('Ubuntu:24.04:LTS'), id: 'UBUNTU-CVE-2026-1000', ...more }, new Set()).affected;
  const withdrawn = '2026-01-01T00:00:00Z';
  expect(parse({ withdrawn, details: '** DISPUTED ** A flaw' })).toMatchObject([{ withdrawn: true }]);
  expect(parse({ withdrawn, details: '** REJECT ** A duplicate' })).toEqual([]);
  expect(parse({ details: 'Rejected reason: a duplicate' })).toEqual([]);
});

const cvss = (metrics: string) => ({ type: 'CVSS_V3', score: `CVSS:3.1/${metrics}` });
const critical = cvss('AV:N/AC:L/PR:N/UI:N/S:U/C:H/I:H/A:H');

test.each([
  [{ severity: [critical, { type: 'Ubuntu', score: 'low' }] }, 'low'],
  [{ severity: [critical] }, 'critical'],
  [{ severity: [cvss('AV:N/AC:L/PR:N/UI:R/S:U/C:H/I:H/A:H')] }, 'high'],
  [{ severity: [cvss('AV:N/AC:L/PR:N/UI:R/S:C/C:L/I:L/A:N')] }, 'medium'],
  [{ severity: [cvss('AV:N')] }, undefined],
  [{ summary: 'Important: openssl security update' }, 'high'],
])('rates %j as %s', (more, severity) => {
  expect(parseOsv({ ...record('Debian:12'), ...more }, new Set()).affected[0]?.severity).toBe(severity);
});

test('marks the entries of Ubuntu Pro', () => {
  const needsPro = (ecosystem: string) => parseOsv(record(ecosystem), new Set()).affected[0]?.needsPro;
  expect(['Ubuntu:Pro:22.04:LTS', 'Ubuntu:22.04:LTS'].map(needsPro)).toEqual([true, undefined]);
});
