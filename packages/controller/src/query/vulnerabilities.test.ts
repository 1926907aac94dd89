import type { Facts, HostId, HostName, Sha256 } from '@rolecall/protocol';
import type { Advisory } from '@rolecall/protocol/api/vulnerabilities';
import { commit } from '../store/core/commit.ts';
import type { Database } from '../store/core/database.ts';
import { putAdvisories, recordFeed } from '../store/facts/advisories.ts';
import { putFacts } from '../store/facts/facts.ts';
import { putSources } from '../store/facts/source-packages.ts';
import { enrolHost } from '../store/hosts/hosts.ts';
import { openSqlite } from '../store/sqlite/engine.ts';
import { classifyHosts } from './select.ts';
import { findVulnerabilities } from './vulnerabilities.ts';

const HOSTS = ['fixed', 'old', 'silent'] as HostName[];
const HASH = 'hash' as Sha256;
const advisory: Advisory = {
  id: 'DSA-1-1',
  modified: 1,
  cves: ['CVE-2026-1'],
  affected: [{ release: 'debian:12', name: 'openssl', ranges: [[{ introduced: '0' }, { fixed: '2' }]], versions: [] }],
};
const install = (host: string, version: string) =>
  putSources(host as HostName, HASH, [{ name: 'openssl', versions: [version], binaries: ['libssl3'] }]);

let database: Database;
beforeEach(async () => {
  database = await openSqlite(':memory:');
  for (const host of HOSTS) {
    const identity = { id: `${host}-id` as HostId, serial: host, notAfter: 0, sealingKey: '' };
    await commit(
      database,
      enrolHost(host, {}, identity),
      putFacts(host, HASH, { os: { id: 'debian', version: '12' } } as Facts),
    );
  }
  await commit(database, install('old', '1'), install('fixed', '1'), putAdvisories([advisory]));
  await commit(database, install('fixed', '2'));
});
afterEach(() => database.close());

async function classify(query: string) {
  const { fitting, unknown } = await classifyHosts(database, () => true, query);
  return [fitting.map(({ host }) => host.name), unknown];
}

test('a host is unaffected only if its packages are known and the advisories are current', async () => {
  expect(await classify('not cve.CVE-2026-1 exists')).toEqual([[], ['fixed', 'silent']]);
  await commit(database, recordFeed('debian:12', 1));
  expect(await classify('not cve.CVE-2026-1 exists')).toEqual([[], ['fixed', 'silent']]);
  await commit(database, recordFeed('debian:12', Date.now()));
  expect(await classify('not cve.CVE-2026-1 exists')).toEqual([['fixed'], ['silent']]);
  expect(await classify('cve.CVE-2026-1 = fix-available')).toEqual([['old'], ['silent']]);
  expect(await classify('cve.CVE-2026-2 exists')).toEqual([[], HOSTS]);
  await expect(classify('cve.CVE-2026-1 = yes')).rejects.toThrow('fix-available');
});

test('a withdrawal removes a finding, and an older import does not bring it back', async () => {
  expect(await findVulnerabilities(database, HOSTS)).toMatchObject({
    findings: [{ id: 'CVE-2026-1', installed: '1', fixed: '2' }],
    hostGroups: [['old']],
  });
  await commit(database, putAdvisories([{ ...advisory, modified: 2, affected: [] }]), putAdvisories([advisory]));
  expect((await findVulnerabilities(database, HOSTS)).findings).toEqual([]);
});

test('a missing erratum does not clear a host of the RHEL family', async () => {
  const facts = { os: { id: 'rocky', version: '9.4' } } as Facts;
  await commit(database, putFacts('fixed' as HostName, 'other' as Sha256, facts), recordFeed('rocky:9', Date.now()));
  expect(await classify('not cve.CVE-2026-1 exists')).toEqual([[], ['fixed', 'silent']]);
});

test('an unpackaged kernel makes a host unknown, except for a CVE in another package', async () => {
  const kernel = { name: '(unpackaged-kernel)', versions: ['0'], binaries: [] };
  const host = 'fixed' as HostName;
  await commit(database, putSources(host, HASH, [kernel]), recordFeed('debian:12', Date.now()));
  expect((await findVulnerabilities(database, [host])).unknown).toMatchObject([{ hosts: [host] }]);
  expect((await findVulnerabilities(database, [host], 'CVE-2026-1')).unknown).toEqual([]);
});

test('a failed process scan makes a patched host unknown, and does not hide a finding', async () => {
  const report = (host: string, version: string) =>
    putSources(
      host as HostName,
      HASH,
      ['openssl', '(unscanned-processes)'].map((name) => ({ name, versions: [version], binaries: [] })),
    );
  await commit(database, report('old', '1'), report('fixed', '2'), recordFeed('debian:12', Date.now()));
  expect(await classify('cve.CVE-2026-1 exists')).toEqual([['old'], ['fixed', 'silent']]);
});
