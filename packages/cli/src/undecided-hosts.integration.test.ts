import { execFile } from 'node:child_process';
import { join } from 'node:path';
import type { Details, Facts, HostName, Sha256 } from '@rolecall/protocol';
import { commit } from '../../controller/src/store/core/commit.ts';
import { putDetails } from '../../controller/src/store/facts/details.ts';
import { putFacts } from '../../controller/src/store/facts/facts.ts';
import { enrolled } from '../../controller/src/testing/live-agent.ts';
import { LiveController } from '../../controller/src/testing/live-controller.ts';

const BIN = join(import.meta.dirname, '../../controller/bin/controller.js');
const WHERE = 'time.zone = UTC';
const unread = { unknown: 'permission denied' };

/** Host `good` has reported everything. Host `vague` has a gap in each of the facts below. */
let live: LiveController;
beforeAll(async () => {
  live = await LiveController.open();
  const report = async (host: string, facts: object, details: Details) => {
    await enrolled(live, host);
    await live.inStore(async (database) => {
      await commit(
        database,
        putFacts(host as HostName, 'a'.repeat(64) as Sha256, { hostname: host, ...facts } as Facts),
      );
      await commit(database, putDetails(host as HostName, 'b'.repeat(64) as Sha256, details));
    });
  };
  const mount = { path: '/srv', device: 'x', options: 'rw' };
  const disk = { name: 'vda', size: 1, rotational: false, model: '' };
  await report(
    'good',
    {
      time: { zone: 'UTC', synchronised: true, service: null },
      mounts: [{ ...mount, type: 'ext4', size: 2 ** 40 }],
      disks: [{ ...disk, serial: null, ids: [] }],
      services: { running: [], failed: [] },
    },
    { certificates: [], gaps: [] },
  );
  await report(
    'vague',
    {
      time: unread,
      mounts: [{ ...mount, type: 'nfs4', size: 0 }],
      disks: [disk],
      services: { running: Array.from({ length: 2048 }, (_, i) => `a${i}.service`), failed: [] },
    },
    {
      certificates: [unread],
      gaps: [
        { fact: 'certificates', reason: unread.unknown },
        { fact: 'users', reason: 'not collected: passwd entries from ldap' },
      ],
    },
  );
});
afterAll(() => live?.close());

const cli = (...args: readonly string[]) =>
  new Promise<{ code: unknown; stdout: string; stderr: string }>((resolve) => {
    execFile(process.execPath, [BIN, '--data', live.data, ...args], (error, stdout, stderr) =>
      resolve({ code: error?.code ?? 0, stdout, stderr }),
    );
  });

test.each([
  'certificates.path exists',
  'mounts.size < 1GiB',
  'disks.serial = vol-17',
  'services.running = zabbix-agent',
])('%s is unknown for a host whose list is incomplete', async (where) => {
  expect(await live.call('query', { where, select: [], withUnknown: true })).toEqual([
    { host: 'vague', values: {}, unknown: true },
  ]);
});

test.each([
  [['patch', WHERE, '--no-refresh', '--yes']],
  [['hosts', WHERE]],
  [['query', '*', '--select', 'time.zone', '--count']],
  [['hosts', 'upgrade', WHERE]],
  [['drift', '--limit', WHERE]],
  [['query', WHERE, '--live', 'processes']],
])(
  '%j names the undecided host and exits with 8',
  async (args) => {
    const { code, stdout, stderr } = await cli(...args);
    expect([code, stdout + stderr]).toEqual([8, expect.stringContaining('vague')]);
  },
  120_000,
);

test('queries about the past count undecided hosts', async () => {
  const now = Date.now();
  expect(await live.call('query.at', { where: WHERE, select: [], at: now })).toMatchObject({ unknown: 1 });
  const changed = { where: WHERE, select: [], about: [], since: now };
  expect(await live.call('query.changed', changed)).toMatchObject({ unknown: 1 });
});

test('the controller warns that labels have no history', async () => {
  const { stderr } = await cli('query', 'label.tier = web', '--at', '2020-01-01T03:00');
  expect(stderr).toContain('warning: query: roles and labels have no history');
}, 120_000);

test('doctor reports a fact that could not be read, and notes one that is never collected', async () => {
  const { stdout, stderr } = await cli('doctor');
  expect(stdout).toContain('the fact certificates is incomplete on vague: permission denied');
  expect(stdout).not.toContain('ldap');
  expect(stderr).toContain('Note: the fact users is incomplete on vague');
});
