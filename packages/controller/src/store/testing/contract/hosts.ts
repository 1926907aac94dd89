import type { HostId, HostName } from '@rolecall/protocol';
import { isAppliedOn } from '../../applied/applied-catalogs.ts';
import {
  addCertificate,
  certificateExpiries,
  expiringCertificates,
  findIdentity,
  generationOf,
  recordCertificateUse,
} from '../../hosts/certificates.ts';
import { forgetClones, listClones, recordClones } from '../../hosts/clones.ts';
import { connectionEventsOf, recordDisconnected } from '../../hosts/connection-events.ts';
import {
  automaticHosts,
  ephemeralHosts,
  ephemeralInstances,
  hasPolicy,
  NO_POLICY,
  setHostPolicy,
} from '../../hosts/host-policies.ts';
import {
  hostsOfSite,
  labelNames,
  labelsFromSites,
  rolesOfHosts,
  setSiteHosts,
  siteHostsOf,
} from '../../hosts/host-roles.ts';
import {
  bootOf,
  countSeen,
  declareHost,
  enrolledAt,
  findHost,
  formerHostOfIdentity,
  hostChangeCursor,
  hostOfIdentity,
  hostsSeen,
  listHosts,
  recordHostAddress,
  recordHostConnection,
  recordLastSeen,
  revokeHost,
  sealingKeyOf,
  setLabels,
  touchedSince,
} from '../../hosts/hosts.ts';
import { markOf, setMark } from '../../hosts/report-marks.ts';
import { recordInstanceOwner } from '../../instances/instance-owners.ts';
import { ALL_TIME, a, b, database, enrolled, ODD_TEXT, r1, site, webA, write } from './fixture.ts';

export function hostsContract(): void {
  test('re-enrollment merges labels and supersedes the identity', async () => {
    await write(
      setLabels(a, { x: ODD_TEXT }),
      recordHostAddress(a, '10.0.0.1'),
      recordHostAddress(a, '10.0.0.2'),
      enrolled(a, 'a2', { y: '1' }),
    );
    expect(findHost(database, a)).toMatchObject({ labels: { x: ODD_TEXT, y: '1' }, address: '10.0.0.1' });
    expect(sealingKeyOf(database, a)).toEqual('key a2');
    expect([
      await hostOfIdentity(database, 'a'),
      await hostOfIdentity(database, 'a2'),
      await formerHostOfIdentity(database, 'a'),
    ]).toEqual([undefined, a, a]);
    await expect(write(setLabels(b, { lost: '1' }), enrolled(b, 'a2'))).rejects.toThrow(/unique/i);
    expect(findHost(database, b)?.labels).toEqual({});
    await write(declareHost('0' as HostName, {}), declareHost(b, { z: '1' }));
    expect(listHosts(database)).toMatchObject([
      { name: '0', revoked: true },
      { name: a },
      { labels: { z: '1' }, revoked: false },
    ]);
    expect(listHosts(database, [b, b, 'missing'])).toMatchObject([{ name: b }]);
  });

  test('a revoked host loses its address on re-enrollment, unless it still has instances', async () => {
    await write(
      recordHostAddress(a, '10.0.0.1'),
      recordHostAddress(b, '10.0.0.2'),
      recordInstanceOwner({ site, instance: webA, run: r1 }),
    );
    expect(await write(revokeHost(a), revokeHost(a), revokeHost(b))).toEqual([true, false, true]);
    await write(enrolled(a, 'a2'), enrolled(b, 'b2'));
    expect(listHosts(database).map(({ address }) => address)).toEqual(['10.0.0.1', null]);
  });

  test('records connections and keeps the latest 500 events', async () => {
    const cursor = await hostChangeCursor(database);
    await write(recordDisconnected(a, 5), ...['x', 'x', 'y'].map((boot) => recordHostConnection(a, '1.0', boot)));
    expect(await connectionEventsOf(database, a, ALL_TIME)).toMatchObject([
      { became: 'restarted' },
      { became: 'linked' },
      { became: 'lost' },
    ]);
    await write(
      recordLastSeen(a, cursor.at + 1e6),
      setMark(a, { epoch: 'e', seq: 1 }),
      setMark(a, { epoch: 'e', seq: 2 }),
    );
    expect(await touchedSince(database, { ...cursor, at: cursor.at + 1 })).toEqual([a]);
    expect([bootOf(database, a), await countSeen(database, 0), hostsSeen(database)[1]]).toEqual([
      'y',
      1,
      { host: b, since: null },
    ]);
    expect(await Promise.all([markOf(database, a), markOf(database, b)])).toEqual([{ epoch: 'e', seq: 2 }, undefined]);
    await database.query
      .insertInto('host_link')
      .values(Array.from({ length: 499 }, () => ({ host: b, at: 1, became: 'lost' as const })))
      .execute();
    await write(recordDisconnected(b, 2), recordDisconnected(b, 3), recordDisconnected(b, 4));
    expect(await connectionEventsOf(database, b, ALL_TIME)).toHaveLength(500);
    await write(recordClones(a, ['x']), recordClones(a, ['y']), recordClones(b, []), forgetClones(b));
    expect(await listClones(database)).toEqual([{ host: a, addresses: ['y'] }]);
  });

  test('numbers certificates and drops excess unused ones', async () => {
    const id = 'a' as HostId;
    await write(...Array.from({ length: 10 }, (_, i) => addCertificate(id, { serial: `s${i}`, notAfter: 9e12 })));
    expect(await Promise.all(['s0', 's1', 'b'].map((serial) => generationOf(database, id, serial)))).toEqual([
      undefined,
      3,
      undefined,
    ]);
    const firstUse = recordCertificateUse(id, undefined, { serial: 'new', notAfter: 9e12 });
    expect(await write(firstUse, firstUse)).toEqual([1, 0]);
    expect(await findIdentity(database, id)).toMatchObject({ host: a, generation: 12 });
    expect(await expiringCertificates(database, 1.5)).toEqual([{ host: b, at: 1 }]);
    expect(await certificateExpiries(database, [a])).toEqual(new Map([[a, 9e12]]));
  });

  test('merges the labels and roles of sites', async () => {
    const entry = { host: a, labels: { x: 'shop' }, roles: ['web'] };
    await write(
      setSiteHosts(site, [entry, { ...entry, host: b }]),
      setSiteHosts('blog', [{ host: a, labels: { x: 'blog', y: '1' }, roles: ['db', 'db'] }]),
    );
    await write(setSiteHosts(site, [entry]), setSiteHosts(site, [entry]));
    expect([siteHostsOf(database, site), hostsOfSite(database, site), labelNames(database)]).toEqual([
      [entry],
      [a],
      ['x', 'y'],
    ]);
    expect(rolesOfHosts(database)).toEqual(new Map([[a, ['db', 'web']]]));
    expect(labelsFromSites(database, [a, b])).toEqual(new Map([[a, { x: 'shop', y: '1' }]]));
    expect([isAppliedOn(database, site, a), isAppliedOn(database, site, b)]).toEqual([true, false]);
  });

  test('stores host policies', async () => {
    const policy = { automatic: true, expireAfterMs: 9 };
    await write(
      setHostPolicy(a, policy),
      setHostPolicy(b, policy),
      setHostPolicy(b, NO_POLICY),
      recordInstanceOwner({ site, instance: webA, run: r1 }),
    );
    expect([await hasPolicy(database, a), await hasPolicy(database, b)]).toEqual([true, false]);
    expect(await automaticHosts(database)).toEqual(new Map([[a, enrolledAt(database, a)]]));
    expect(await ephemeralHosts(database)).toEqual([
      { host: a, group: '{}', expireAfterMs: 9, lastSeen: enrolledAt(database, a) },
    ]);
    expect(await ephemeralInstances(database)).toEqual([{ site, instance: webA, host: a, run: r1, revoked: 0 }]);
  });
}
