import { failureOf } from '../host/api/errors.ts';
import { HELD_BY, pauseAllocation, resumeAndWait } from '../host/cluster/allocation.ts';
import { readSettings } from '../host/cluster/cluster-settings.ts';
import { empty } from '../host/cluster/empty.ts';
import { admit } from '../host/cluster/exclusions.ts';
import { waitUntilHealthy, whyUnhealthy } from '../host/cluster/health.ts';
import { copyDocuments, countDocuments, deleteExtraDocuments } from '../host/reindex/documents.ts';
import { request } from '../host/reindex/request.ts';
import type { SnapshotSession } from '../host/snapshots/api.ts';
import { measure } from '../host/snapshots/counts.ts';
import { identifyCluster, listIndexes, persistentSettings, setPersistent } from '../host/snapshots/inventory.ts';
import { restoreProgress, waitForPrimaries } from '../host/snapshots/primaries.ts';
import { READER, withReader } from '../host/snapshots/repositories.ts';
import { readSnapshot, snapshotProgress, takeSnapshot } from '../host/snapshots/snapshot.ts';
import { SHARED } from './fake-cluster/snapshot-routes.ts';

/** Would change if a copy parsed or re-encoded it. */
export const AWKWARD =
  '{ "2":"a \\"b\\" }, \\\\","1":9007199254740993,"price":1.10,"list":[{"ü":[]},{}],"text":"\\u00fc😀"}';

/** Creates an index with one replica and these documents, and deletes it at the end of the scope. */
async function temporaryIndex(
  session: SnapshotSession,
  name: string,
  ...ids: readonly string[]
): Promise<AsyncDisposable> {
  await request(session, 'PUT', `/${name}`, { settings: { 'index.number_of_replicas': 1 } });
  for (const id of ids) await request(session, 'PUT', `/${name}/_doc/${id}`, Buffer.from(AWKWARD));
  return { [Symbol.asyncDispose]: () => session.api.change('DELETE', `/${name}`) };
}

/** Behaviour that procedures rely on. Each case must pass on the fake, and on a healthy cluster of three real nodes. */
export const CONTRACT: Readonly<Record<string, (session: SnapshotSession) => Promise<void>>> = {
  async 'replicas are allocated only while allocation is not paused'(session) {
    await pauseAllocation(session);
    expect((await readSettings(session.client)).get(HELD_BY)).toBe(session.settings.name);
    await using _index = await temporaryIndex(session, 'paused');
    expect(await whyUnhealthy(session, 3)).toBe('yellow: missing shard copies in paused');
    await resumeAndWait(session, 3);
    expect((await readSettings(session.client)).has(HELD_BY)).toBe(false);
    expect(await whyUnhealthy(session, 4)).toBe('3 of 4 nodes are in the cluster');
  },

  async 'shards leave an excluded node'(session) {
    await using _index = await temporaryIndex(session, 'moving');
    const holders = async () => (await session.client.table('/_cat/shards?h=node')).flat();
    await waitUntilHealthy(session, 3);
    const [node = ''] = await holders();
    await empty(session, node, 2);
    expect(await holders()).not.toContain(node);
    await admit(session, node);
  },

  async 'a deletion counts as a write, and a missing index cannot be measured'(session) {
    await using _index = await temporaryIndex(session, 'counted', 'a', 'b');
    await request(session, 'DELETE', '/counted/_doc/a');
    await waitUntilHealthy(session, 3);
    const cluster = await identifyCluster(session);
    expect(await measure(session, cluster, 'counted')).toEqual({ documents: 1, applied: 3, begun: 3 });
    expect(await measure(session, cluster, 'missing')).toBeUndefined();
  },

  async 'documents are selected by sequence number, and keep their bytes'(session) {
    await using _original = await temporaryIndex(session, 'original', 'a', 'b', 'c', 'd');
    await using _copy = await temporaryIndex(session, 'copy', 'extra');
    const pair = { original: 'original', copy: 'copy' };
    await waitUntilHealthy(session, 3);
    expect(await countDocuments(session, 'original')).toBe(4);
    await copyDocuments(session, pair, { range: { _seq_no: { gt: 0 } } });
    expect(await countDocuments(session, 'copy')).toBe(4);
    await deleteExtraDocuments(session, pair);
    expect(await countDocuments(session, 'copy')).toBe(3);
    expect(`${await request(session, 'GET', '/copy/_source/d')}`).toBe(AWKWARD);
  },

  async 'a second creation, a missing alias and a blocked write are errors'(session) {
    await using _index = await temporaryIndex(session, 'blocked');
    expect(await failureOf(request(session, 'PUT', '/blocked', {}))).toMatchObject({ status: 400 });
    expect(await failureOf(request(session, 'DELETE', '/blocked/_alias/*'))).toMatchObject({ status: 404 });
    await request(session, 'PUT', '/blocked/_block/write');
    expect(await failureOf(request(session, 'PUT', '/blocked/_doc/a', {}))).toMatchObject({ status: 403 });
  },

  async 'a restore overwrites no index, gives each a new ID, and replaces the settings'(session) {
    const { api } = session;
    const repository = { type: 'fs', settings: { location: `${SHARED}/contract` } };
    const restore = (body: object) => api.change('POST', `/_snapshot/${READER}/first/_restore`, body);
    const indexId = async () => (await listIndexes(session)).get('saved')?.uuid;
    await using _index = await temporaryIndex(session, 'saved', 'a');
    const firstId = await indexId();
    await api.change('PUT', '/_snapshot/contract', repository);
    await takeSnapshot(session, 'contract', 'first', ['open']);
    expect(await snapshotProgress(session, '/_snapshot/contract/first')).toMatch(
      /^(\d+) of \1 shards, [1-9]\d* bytes$/,
    );
    await setPersistent(session, { 'cluster.metadata.later': 'yes' });
    await withReader(session, repository, async () => {
      expect((await readSnapshot(session, READER, 'first')).indices).toContain('saved');
      await expect(restore({ indices: ['saved'] })).rejects.toMatchObject({
        body: expect.stringContaining('snapshot_restore_exception'),
      });
      await api.change('DELETE', '/saved');
      await restore({ indices: ['saved'], include_global_state: true });
      expect(await restoreProgress(session)).toMatch(/^\d+ shards ready, \d+ bytes in transit$/);
      await waitForPrimaries(session, ['saved']);
    });
    await api.change('DELETE', '/_snapshot/contract');
    expect(await countDocuments(session, 'saved')).toBe(1);
    expect(await indexId()).not.toBe(firstId);
    expect((await persistentSettings(session)).has('cluster.metadata.later')).toBe(false);
  },
};
