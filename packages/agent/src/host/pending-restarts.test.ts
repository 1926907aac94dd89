import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Boot } from './boot.ts';
import { openPendingRestarts, type PendingRestarts } from './pending-restarts.ts';
import type { ServiceStart } from './service-start.ts';

const FILE = 'file:/etc/redis/redis.conf';
const UNIT = 'unit:redis-server.service';

describe('pending restarts', () => {
  let folder: string;
  let now: number;
  let boot: Boot;
  let start: ServiceStart;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'restarts-'));
    now = 1_000;
    boot = { id: 'first', now: () => now };
    start = { is: 'started', at: 500 };
  });
  afterEach(() => rmSync(folder, { recursive: true }));

  const open = (): PendingRestarts => openPendingRestarts({ folder, boot, startOf: async () => start });

  it('persists a restart across agents until it is settled', async () => {
    const book = open();
    await book.expect('redis-server', 'restart', FILE);
    await book.confirm('redis-server', FILE);
    expect(await open().list('redis-server.service')).toEqual([{ action: 'restart', because: FILE }]);
    await open().settle('redis-server');
    expect(await open().list('redis-server')).toEqual([]);
  });

  it('keeps a restart if the agent died during the write', async () => {
    await open().expect('redis-server', 'restart', FILE);
    start = { is: 'started', at: 2_000 };
    expect(await open().list('redis-server')).toHaveLength(1);
  });

  it('withdraws a restart for an aborted write, but keeps an earlier one', async () => {
    const book = open();
    await book.expect('redis-server', 'restart', FILE);
    await book.withdraw('redis-server', FILE);
    expect(await book.list('redis-server')).toEqual([]);
    await book.expect('redis-server', 'restart', FILE);
    await book.confirm('redis-server', FILE);
    await book.expect('redis-server', 'restart', FILE);
    await book.withdraw('redis-server', FILE);
    expect(await book.list('redis-server')).toHaveLength(1);
  });

  it.each<[string, ServiceStart, number]>([
    ['nothing if the service started after the write', { is: 'started', at: 1_001 }, 0],
    ['a restart if the service started before the write', { is: 'started', at: 999 }, 1],
    ['a restart if the service started at the time of the write', { is: 'started', at: 1_000 }, 1],
    ['nothing if the service is stopped', { is: 'inactive' }, 0],
  ])('reports %s', async (_, serviceStart, count) => {
    const book = open();
    await book.expect('redis-server', 'restart', FILE);
    await book.confirm('redis-server', FILE);
    start = serviceStart;
    expect(await book.list('redis-server')).toHaveLength(count);
  });

  it('drops a restart after a reboot', async () => {
    const book = open();
    await book.expect('redis-server', 'restart', FILE);
    await book.confirm('redis-server', FILE);
    boot = { id: 'second', now: () => 10 };
    start = { is: 'started', at: 20 };
    expect(await open().list('redis-server')).toEqual([]);
  });

  it('tracks each service, cause and action separately', async () => {
    const book = open();
    for (const because of [FILE, UNIT]) {
      await book.expect('redis-server', 'restart', because);
      await book.confirm('redis-server', because);
    }
    await book.expect('redis-server', 'reload', FILE);
    await book.confirm('redis-server', FILE);
    await book.expect('nginx', 'reload', FILE);
    expect(await book.list('redis-server')).toEqual([
      { action: 'restart', because: FILE },
      { action: 'restart', because: UNIT },
      { action: 'reload', because: FILE },
    ]);
    expect(await book.list('nginx')).toEqual([{ action: 'reload', because: FILE }]);
  });

  it("doesn't query systemd if nothing is pending", async () => {
    const book = openPendingRestarts({ folder, boot, startOf: () => Promise.reject(new Error('asked')) });
    expect(await book.list('redis-server')).toEqual([]);
  });

  it('throws if the ledger is unreadable', () => {
    writeFileSync(join(folder, 'owed.json'), '{"version":1,"debts":[');
    expect(open).toThrow(expect.objectContaining({ code: 'owed_unreadable' }));
  });
});
