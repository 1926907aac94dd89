import { base } from '@rolecall/base';
import { defineSite } from '@rolecall/roles';
import { timeSync } from '@rolecall/time-sync';
import { ADMINS } from './admins.ts';
import { useInfrastructure } from './infrastructure.ts';
import { SITE } from './layout.ts';

const hosts = {
  cassandra: ['data'],
  elasticsearch: ['data'],
  minio: ['data'],
  etcd: ['data'],
  postgresql: ['sql-1', 'sql-2', 'sql-3'],
  controlPlanes: ['control'],
  workers: ['worker-1', 'worker-2'],
  restund: ['relay'],
  sft: ['worker-1', 'worker-2'],
};
const all = [...new Set(Object.values(hosts).flat())];

/** Eight small hosts with all of Wire's infrastructure. */
export default defineSite({
  ...SITE,
  name: 'wire-lab',
  mode: 'demo',
  hosts: Object.fromEntries(all.map((name) => [name, { labels: { server: name } }])),
  use: (context) => {
    const time = timeSync.on(all, { source: 'data' });
    useInfrastructure(context, {
      name: 'wire-lab',
      domain: 'wire.example.com',
      hosts,
      callers: 10,
      onSystemDisk: true,
      heap: '1GiB',
      after: [base.on(all, { admins: ADMINS, swap: 'off' }, { after: [time] })],
    });
  },
});
