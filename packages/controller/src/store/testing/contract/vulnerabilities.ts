import type { HostName, Sha256 } from '@rolecall/protocol';
import {
  advisoriesFor,
  advisoriesNamed,
  advisoryCounts,
  affectedSources,
  changedAdvisories,
  entriesOf,
  feedTimes,
  linuxSourcesOf,
  putAdvisories,
  recordFeed,
} from '../../facts/advisories.ts';
import {
  dropRevokedSources,
  linuxSourcesIn,
  putSources,
  sourceIn,
  sourceNamesIn,
  sourceSetsOf,
} from '../../facts/source-packages.ts';
import { revokeHost } from '../../hosts/hosts.ts';
import { a, b, database, h1, write } from './fixture.ts';

export function vulnerabilitiesContract(): void {
  const release = 'debian:12';

  test('an older import replaces neither an advisory nor the time of its feed', async () => {
    const affected = [{ release, name: 'curl', ranges: [], versions: ['1'] }];
    const advisory = { id: 'DSA-1-1', modified: Date.now(), cves: ['CVE-2026-1'], affected };
    await write(putAdvisories([advisory]), recordFeed(release, advisory.modified));
    await write(putAdvisories([{ ...advisory, modified: 1, affected: [] }]), recordFeed(release, 1));
    expect(await affectedSources(database, release, await advisoriesNamed(database, 'CVE-2026-1'))).toEqual(['curl']);
    expect(await advisoriesFor(database, release, 'curl')).toEqual([
      { advisory: advisory.id, ids: advisory.cves, affected },
    ]);
    expect(await entriesOf(database, [advisory.id])).toEqual(affected);
    expect([...(await advisoryCounts(database))]).toEqual([[release, 1]]);
    expect([...(await feedTimes(database))]).toEqual([[release, advisory.modified]]);
  });

  test('an advisory counts as changed only if its time or content differs', async () => {
    const affected = ['wget', 'curl'].map((name) => ({ release, name, ranges: [], versions: ['1'] }));
    const advisory = { id: 'DSA-1-1', modified: Date.now(), cves: [], affected };
    await write(putAdvisories([advisory]));
    const edits = [{ modified: advisory.modified + 1 }, { cves: ['CVE-2026-1'] }, { affected: affected.slice(1) }];
    const changed = edits.map((edit) => ({ ...advisory, ...edit }));
    expect(await changedAdvisories(database, [advisory, ...changed])).toEqual(changed);
  });

  test('finds kernel sources by name', async () => {
    const sources = ['curl', 'linux', 'linux-aws', 'linuxptp'].map((name) => ({ name, versions: ['1'] }));
    const affected = sources.map((source) => ({ ...source, release, ranges: [] }));
    const installed = sources.map((source) => ({ ...source, binaries: [] }));
    await write(putAdvisories([{ id: 'DSA-1-1', modified: 1, cves: [], affected }]), putSources(a, h1, installed));
    expect(await linuxSourcesOf(database, release)).toEqual(['linux', 'linux-aws']);
    expect(await linuxSourcesOf(database, 'debian:13')).toEqual([]);
    const digests = [...(await sourceSetsOf(database, [a])).values()].map(({ digest }) => digest);
    expect(await linuxSourcesIn(database, digests)).toHaveLength(2);
  });

  test('pruning deletes the source packages of revoked hosts, unless another host shares them', async () => {
    await write(...[a, b].map((host) => putSources(host, h1, [{ name: 'curl', versions: ['1'], binaries: [] }])));
    const digests = [...(await sourceSetsOf(database, [a])).values()].map(({ digest }) => digest);
    await write(revokeHost(a), dropRevokedSources(10));
    expect([...(await sourceSetsOf(database, [a, b])).keys()]).toEqual([b]);
    expect(await sourceNamesIn(database, digests)).toEqual(['curl']);
    expect(await write(revokeHost(b), dropRevokedSources(10), dropRevokedSources(10))).toEqual([true, 1, 0]);
    expect(await sourceNamesIn(database, digests)).toEqual([]);
  });

  test('a set of source packages is deleted when its last host reports another', async () => {
    const report = (host: string, name: string) =>
      putSources(host as HostName, name as Sha256, [{ name, versions: ['1'], binaries: [] }]);
    await write(report('a', 'curl'), report('b', 'curl'));
    const digests = [...(await sourceSetsOf(database, ['a', 'b'])).values()].map(({ digest }) => digest);
    await write(report('a', 'wget'));
    expect(await sourceIn(database, digests, 'curl')).toHaveLength(1);
    await write(report('b', 'wget'));
    expect(await sourceNamesIn(database, digests)).toEqual([]);
  });
}
