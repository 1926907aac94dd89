import { checkDisks } from './disks.ts';
import { checkSizes } from './sizes.ts';
import type { Subject } from './subject.ts';

const NEEDS = { cpus: 2, memory: 1e9, disk: { path: '/srv', size: 1e9 } };
const ZFS = { cpu: { count: 2 }, mem: { total: 2e9 }, mounts: [{ path: '/', type: 'zfs', size: 0 }] };

test.each([
  ['omitted or unreadable facts', NEEDS, { mem: { unknown: 'denied' } }, ['processors', 'memory', 'disk']],
  ['a file system without a fixed size', NEEDS, ZFS, ['disk']],
  ['a role without requirements', {}, {}, []],
  ['a host that has never connected, which has its own warning', NEEDS, null, []],
])('lists the unmeasured sizes for %s', (_, needs, facts, unmeasured) => {
  const subject = {
    site: { hosts: { a: {} } },
    uses: [{ use: 'db', role: { needs }, hosts: ['a'] }],
    measured: { hosts: { a: { facts } } },
  } as unknown as Subject;
  expect([...checkSizes(subject), ...checkDisks(subject)]).toMatchObject(
    unmeasured.map((what) => ({ code: 'not_measured', severity: 'warning', host: 'a', what })),
  );
});
