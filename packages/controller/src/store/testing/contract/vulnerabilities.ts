import type { HostName, Sha256 } from '@rolecall/protocol';
import {
  advisoriesFor,
  advisoriesNamed,
  advisoryCounts,
  affectedSources,
  distributionsIn,
  feedTimes,
  putAdvisories,
  recordFeed,
} from '../../advisories.ts';
import { revokeHost } from '../../hosts.ts';
import { dropRevokedSources, putSources, sourceIn, sourceNamesIn, sourceSetsOf } from '../../source-packages.ts';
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
    expect(await distributionsIn(database, [advisory.id])).toEqual([release]);
    expect([...(await advisoryCounts(database))]).toEqual([[release, 1]]);
    expect([...(await feedTimes(database))]).toEqual([[release, advisory.modified]]);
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
