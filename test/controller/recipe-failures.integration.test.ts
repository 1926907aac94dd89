import type { Sha256 } from '@rolecall/protocol';
import type { FaultCode } from '@rolecall/protocol/codes/errors';
import { jobHandlers } from '../../packages/controller/src/api/runs/job-handlers.ts';
import { siteHandlers } from '../../packages/controller/src/api/runs/site-handlers.ts';
import { recipeIn } from '../../packages/controller/src/run/state/intent.ts';
import { clusterRecord } from '../../packages/controller/src/store/applied/cluster-records.ts';
import { addArtifact, listArtifacts, unusedArtifacts } from '../../packages/controller/src/store/content/artifacts.ts';
import { commit } from '../../packages/controller/src/store/core/commit.ts';
import { heldLocks } from '../../packages/controller/src/store/runs/locks.ts';
import { all } from '../../packages/controller/src/testing/controller.ts';
import { databaseBed, recipe } from '../../packages/controller/src/testing/database-bed.ts';
import { backupParts } from '../../packages/protocol/src/backup-parts.ts';

const TIMEOUT_MS = 60_000;
const { bed, site, run } = databaseBed();
const caller = { operator: 'ann', access: 'operate', signal: new AbortController().signal } as const;

const locks = async () => (await heldLocks(bed.controller.database)).map((lock) => `${lock.site} ${lock.name}`);

function fail(pattern: string | undefined, code: FaultCode = 'command_failed'): void {
  for (const { behaviour } of bed.agents.values()) {
    behaviour.fault = (id) =>
      pattern !== undefined && id.includes(pattern) ? { code, message: 'it broke' } : undefined;
  }
}

beforeEach(async () => void (await run({ bundle: await site() })), TIMEOUT_MS);

test.each(['command_failed', 'interrupted'] as const)(
  'a backup that ends with %s releases its lock, and the next one works',
  async (code) => {
    fail('backup-keep', code);
    expect((await run({ bundle: await site(), intent: recipe('backup') })).outcome).toBe('failed');
    expect(await locks()).toEqual([]);
    fail(undefined);
    expect((await run({ bundle: await site(), intent: recipe('backup') })).outcome).toBe('changed');
  },
  TIMEOUT_MS,
);

test(
  'a restore that fails before it changes a member releases its lock and keeps the record of the cluster',
  async () => {
    const record = async () => clusterRecord(bed.controller.database, 'data', 'db' as never);
    fail('restore-verify');
    await run({ bundle: await site(), intent: recipe('restore') });
    expect([await locks(), (await record())?.formed]).toEqual([[], true]);

    fail('/converge/');
    await run({ bundle: await site(), intent: recipe('restore') });
    expect([await locks(), (await record())?.formed]).toEqual([['data cluster:db:topology'], false]);
  },
  TIMEOUT_MS,
);

test(
  'an upgrade whose backup fails starts afresh, and keeps its lock only after the point of no return',
  async () => {
    fail('upgrade-keep');
    await run({ bundle: await site(), intent: recipe('upgrade') });
    expect(await locks()).toEqual([]);

    fail('upgrade-migrate');
    await run({ bundle: await site(), intent: recipe('upgrade') });
    expect(await locks()).toEqual(['data cluster:db:topology']);
  },
  TIMEOUT_MS,
);

test(
  'an unfinished recipe does not lock a cluster of the same name in another site',
  async () => {
    const other = { name: 'other', hosts: ['d'] };
    fail('decommission-leave');
    await run({ bundle: await site(), intent: recipe('decommission', { host: 'c' }) });
    expect((await run({ bundle: await site(other) })).outcome).toBe('changed');
    expect((await run({ bundle: await site({ setting: 'new' }) })).outcome).toBe('failed');

    await run({ bundle: await site(other), intent: recipe('decommission', { host: 'd' }) });
    expect(await locks()).toEqual(['data cluster:db:topology', 'other cluster:db:topology']);
    const release = jobHandlers(bed.controller.services)['locks.release'];
    const name = 'cluster:db:topology' as never;
    await expect(release({ name }, caller)).rejects.toThrow(
      'more than one site holds cluster:db:topology: data, other',
    );
    await release({ name, site: 'data' }, caller);
    expect(await locks()).toEqual(['other cluster:db:topology']);
  },
  TIMEOUT_MS,
);

test(
  'ignores a failed backup when picking the newest, and shows date and size in a restore plan',
  async () => {
    const { database } = bed.controller;
    async function backUp(sha256: Sha256, added: number): Promise<void> {
      const { events } = await run({ bundle: await site(), intent: recipe('backup') });
      const version = recipeIn({ created: all(events, 'created')[0] ?? null })?.ticket ?? null;
      await commit(database, addArtifact({ sha256, name: 'db.tar', version, size: 2048, added, operator: 'host a' }));
    }
    const notesFor = async (from: string) => {
      const plan = await bed.controller.plan({ bundle: await site(), intent: recipe('restore', { given: { from } }) });
      return all(await bed.controller.finished(plan), 'noted').map(({ note }) => note);
    };
    const [good, bad] = ['1'.repeat(64), '2'.repeat(64)] as [Sha256, Sha256];
    await backUp(good, Date.UTC(2020, 0, 2, 3, 4, 5));
    fail('backup-keep');
    await backUp(bad, Date.UTC(2020, 0, 3));

    expect(backupParts(await listArtifacts(database), 'db', 'db.tar').from).toBe(good);
    expect(await unusedArtifacts(database, Date.now())).toEqual([]);
    expect(await notesFor(good)).toEqual([expect.stringContaining('stored on 2020-01-02 03:04:05 UTC (2 KiB)')]);
    expect(await notesFor(bad)).toContainEqual(expect.stringContaining('may be incomplete'));
  },
  TIMEOUT_MS,
);

test(
  'validate accepts an applied cluster without querying its members',
  async () => {
    const validate = siteHandlers(bed.controller.runs.planning)['site.validate'];
    expect((await validate({ bundle: await site() }, caller)).findings).toEqual([]);
  },
  TIMEOUT_MS,
);
