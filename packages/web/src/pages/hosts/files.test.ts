import type { HostWithValues } from '@rolecall/protocol';
import { columnsWith } from './columns.ts';
import { asCsv, asJson } from './files.ts';

const columns = columnsWith(['local.note', 'mem.total']);
const hosts = [
  {
    ...{ name: 'db-1', labels: { tier: 'db' }, os: 'Debian', agent: '1', linked: false, revoked: false },
    ...{
      lastSeen: 0,
      certificateEnd: 86_400_000,
      values: { 'local.note': '=cmd()', 'mem.total': 8, 'disks.name': [], 'disks.size': [] },
    },
  },
] as unknown as HostWithValues[];

test('CSV contains the visible columns and escapes formulas from hosts', () => {
  expect(asCsv(hosts, columns).split('\r\n')).toEqual([
    'Name,local.note,State,CPUs,Memory,Disk,System,Labels,Agent,Last seen,Certificate expires',
    "db-1,'=cmd(),offline,unknown,8,,Debian,tier=db,1,1970-01-01T00:00:00.000Z,1970-01-02T00:00:00.000Z",
    '',
  ]);
});

test('JSON preserves value types', () => {
  expect(JSON.parse(asJson(hosts, columns))).toEqual([
    {
      ...{ name: 'db-1', state: 'offline', labels: { tier: 'db' }, system: 'Debian', agent: '1' },
      ...{ seen: '1970-01-01T00:00:00.000Z', certificate: '1970-01-02T00:00:00.000Z' },
      ...{
        'local.note': '=cmd()',
        'mem.total': 8,
        disk: null,
        'cpu.count': { unknown: 'the host did not report this fact' },
      },
    },
  ]);
});

test('JSON keeps the fields of hidden columns', () => {
  const [host] = JSON.parse(asJson(hosts, columnsWith([], ['seen', 'certificate'])));
  expect(host).toMatchObject({ seen: '1970-01-01T00:00:00.000Z', certificate: '1970-01-02T00:00:00.000Z' });
});
