import { denialsIn, denialsOfProcesses } from './denials.ts';

const record = (seconds: number, port: number, permissive: number): string =>
  `type=AVC msg=audit(${seconds}.100:7): avc:  denied  { name_bind } for  pid=9 comm="nginx" src=${port} scontext=system_u:system_r:httpd_t:s0 tcontext=system_u:object_r:unreserved_port_t:s0 tclass=tcp_socket permissive=${permissive}`;

test('reports each recent denial once, unless it was not enforced', () => {
  const log = [record(99, 81, 0), record(100, 82, 1), record(100, 83, 0), record(101, 83, 0)].join('\n');
  expect(denialsIn(log, 100_000)).toEqual(['name_bind on port 83 (unreserved_port_t) to nginx (httpd_t)']);
});

test("reports the last time of a process's denial, and none of other processes", () => {
  const log = [record(100, 83, 0), record(101, 83, 0), record(102, 84, 0).replace('pid=9', 'pid=90')].join('\n');
  expect(denialsOfProcesses(log, 0, (pid) => pid === '9')).toEqual([[expect.stringContaining('port 83'), 101_100]]);
});
