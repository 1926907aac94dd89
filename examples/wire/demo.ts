import { base } from '@rolecall/base';
import { defineSite } from '@rolecall/roles';
import { timeSync } from '@rolecall/time-sync';
import { ADMINS } from './admins.ts';
import { useInfrastructure } from './infrastructure.ts';
import { RANGES, SITE } from './layout.ts';
import { DEMO } from './sizes.ts';

const demo = ['demo'];

/** A single host that runs one instance of everything. It cannot be migrated to a production installation. */
export default defineSite({
  ...SITE,
  name: 'wire-demo',
  mode: 'demo',
  sizes: DEMO,
  network: { reserved: RANGES, avoid: ['10.0.0.0/8'] },
  hosts: { demo: {} },
  use: (context) => {
    const time = timeSync.on(demo, { servers: ['ntp1.example.com', 'ntp2.example.com'] });
    useInfrastructure(context, {
      name: 'wire-demo',
      domain: 'wire.example.com',
      hosts: {
        cassandra: demo,
        elasticsearch: demo,
        minio: demo,
        postgresql: demo,
        etcd: demo,
        controlPlanes: demo,
        workers: [],
        restund: demo,
        sft: demo,
      },
      callers: 10,
      onSystemDisk: true,
      heap: '1GiB',
      after: [base.on(demo, { admins: ADMINS }, { after: [time] })],
    });
  },
});
