import { denialsIn } from './denials.ts';

const record = (seconds: number, port: number, permissive: number): string =>
  `type=AVC msg=audit(${seconds}.100:7): avc:  denied  { name_bind } for  pid=9 comm="nginx" src=${port} scontext=system_u:system_r:httpd_t:s0 tcontext=system_u:object_r:unreserved_port_t:s0 tclass=tcp_socket permissive=${permissive}`;

test('reports each recent denial once, unless it was not enforced', () => {
  const log = [record(99, 81, 0), record(100, 82, 1), record(100, 83, 0), record(101, 83, 0)].join('\n');
  expect(denialsIn(log, 100_000)).toEqual(['name_bind on port 83 (unreserved_port_t) to nginx (httpd_t)']);
});
