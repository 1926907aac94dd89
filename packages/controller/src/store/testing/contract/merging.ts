import { jest } from '@jest/globals';
import type { Change, Facts, HostName, InstanceId, Sha256 } from '@rolecall/protocol';
import { recordAuditEntry } from '../../access/audit.ts';
import { noteApplied, recordUnproven } from '../../applied/applied.ts';
import { recordDrift, recordNotified } from '../../applied/drift-results.ts';
import { markIdentitiesRestored } from '../../applied/identities.ts';
import { recordAppliedChange } from '../../changes/change-recording.ts';
import { addCommand, endCommand } from '../../commands/commands.ts';
import { storeOutput } from '../../commands/output.ts';
import { recordCatalogArtifacts } from '../../content/artifacts.ts';
import { grantBlobs, markBlobUnused, putBlobRow } from '../../content/blobs.ts';
import { commit } from '../../core/commit.ts';
import type { Database } from '../../core/database.ts';
import { CLUSTER_TABLES, tableNames } from '../../core/introspection.ts';
import type { StoreWrite } from '../../core/write.ts';
import { putFacts } from '../../facts/facts.ts';
import { putPackages } from '../../facts/packages.ts';
import { recordDisconnected } from '../../hosts/connection-events.ts';
import { recordHostAddress, recordHostConnection, recordLastSeen } from '../../hosts/hosts.ts';
import { setMark } from '../../hosts/report-marks.ts';
import { recordInstanceOwner } from '../../instances/instance-owners.ts';
import { beginWrites, endWrites, recordWrite, restoreWrites } from '../../instances/partial-writes.ts';
import { recordHostTerm } from '../../runs/leases.ts';
import { claimLocks } from '../../runs/locks.ts';
import { chunk, created, enrolled, events, h1, h2, ODD_TEXT, r1, r2, site } from './fixture.ts';

/** The writes of one round of work on a host. */
function workOn(host: HostName, round: number): readonly StoreWrite[] {
  const instance = `web@${host}` as InstanceId;
  const key = { site, instance, catalog: h1, run: round === 0 ? r1 : r2 };
  const id = `${host}-${round}`;
  const change = { kind: 'file', key: `/${round}`, action: 'update' } as Change;
  return [
    recordHostConnection(host, '1.0', id),
    recordHostAddress(host, id),
    recordHostTerm(round),
    putFacts(host, h1, { hostname: id } as Facts),
    putPackages(host, h1, { curl: `${round}` }),
    putBlobRow(id as Sha256, 'web', Buffer.from(h1.repeat(20) + id)),
    markBlobUnused(id as Sha256, 1),
    grantBlobs(host, [h1]),
    recordCatalogArtifacts(id as Sha256, [h2]),
    addCommand({ id, host, operator: 'ann', argv: [] }),
    storeOutput(host, chunk(id, 'ab')),
    storeOutput(host, chunk(id, 'bc', 1)),
    endCommand(id, { exitCode: round, signal: null }),
    recordDrift(
      { site, applied: undefined, writes: [] },
      { instance, checked: 1, changes: [id], problem: null, offline: false },
    ),
    recordNotified(site, instance, id),
    recordInstanceOwner(key),
    recordUnproven(site, instance),
    claimLocks({ ...key, term: 1, holder: instance }, []),
    beginWrites(key),
    ...([0, 1, 0] as const).map((done) => recordWrite({ ...key, resource: ODD_TEXT, done })),
    recordAppliedChange({ ...key, change, outcome: 'changed', durationMs: 1, corrects: false }),
    events(key.run, { event: 'noted', id }),
    endWrites(key),
    ...(round === 0
      ? []
      : [noteApplied({ ...key, after: [] }), markIdentitiesRestored(site, instance, []), restoreWrites(key)]),
    setMark(host, { epoch: 'e', seq: round }),
    recordAuditEntry({ operator: 'ann', verb: 'test', subject: id }),
    recordLastSeen(host, round),
    recordDisconnected(host, Date.now()),
  ];
}

/** Tables with generated ids, which depend on the order of unrelated writes, and how to read them without. */
const WITHOUT_IDS: Readonly<Record<string, string>> = {
  host_link: 'SELECT host, became, row_number() OVER (PARTITION BY host ORDER BY id) FROM host_link',
  output_stream: 'SELECT host, "of", bytes FROM output_stream',
  output_chunk:
    'SELECT "of", "offset", chunk.bytes FROM output_chunk AS chunk JOIN output_stream ON key = chunk.stream',
  host_difference: 'SELECT host, digest FROM host_difference JOIN fact_difference ON fact_difference.id = difference',
  fact_difference: 'SELECT digest, bytes FROM fact_difference',
  fact_change: 'SELECT digest, path, before, after FROM fact_change JOIN fact_difference ON id = difference',
};

async function contentsOf(store: Database): Promise<Record<string, readonly string[]>> {
  const tables = (await tableNames(store)).filter((table) => !CLUSTER_TABLES.includes(table));
  const entries = tables.map(async (table) => {
    const rows = await store.all(WITHOUT_IDS[table] ?? `SELECT * FROM "${table}"`);
    return [table, rows.map((row) => JSON.stringify(row)).sort()];
  });
  return Object.fromEntries(await Promise.all(entries));
}

export function mergingContract(open: () => Promise<Database>): void {
  beforeEach(() => void jest.spyOn(Date, 'now').mockReturnValue(Date.now()));
  afterEach(() => void jest.restoreAllMocks());

  async function perform(hostCount: number, isMerged: boolean) {
    const store = await open();
    try {
      const hosts = Array.from({ length: hostCount }, (_, i) => `h${i}` as HostName);
      await commit(store, created(r1), created(r2), ...hosts.map((host) => enrolled(host)));
      const writes = [0, 1].flatMap((round) => hosts.flatMap((host) => workOn(host, round)));
      const steps = [...new Set(writes.map(({ operation }) => operation))].map((operation) =>
        jest.spyOn(operation, 'apply').mockClear(),
      );
      const results: unknown[] = [];
      for (const group of isMerged ? [writes] : writes.map((single) => [single]))
        results.push(...(await commit(store, ...group)));
      return {
        steps: steps.flatMap(({ mock }) => mock.calls).length,
        effect: { results, tables: await contentsOf(store) },
      };
    } finally {
      await store.close();
    }
  }

  test('merged writes have the same effect as separate commits, in the same number of steps for more hosts', async () => {
    const merged = await perform(3, true);
    expect(merged.effect.tables.applied).toHaveLength(3);
    expect(merged.effect).toEqual((await perform(3, false)).effect);
    expect((await perform(12, true)).steps).toBe(merged.steps);
  });
}
