import { base } from '@rolecall/base';
import { restund } from '@rolecall/restund';
import { defineSite } from '@rolecall/roles';
import { timeSync } from '@rolecall/time-sync';
import { ADMINS } from './admins.ts';
import { kubernetes, RANGES } from './cluster.ts';
import { databases } from './databases.ts';
import { CALLS } from './releases.ts';
import { DEMO } from './sizes.ts';

const demo = ['demo'];

/** A single host that runs one instance of everything. It cannot be migrated to a production installation. */
export default defineSite({
  name: 'wire-demo',
  mode: 'demo',
  sizes: DEMO,
  os: ['ubuntu 24.04', 'ubuntu 26.04', 'debian 12', 'debian 13'],
  network: { reserved: RANGES, avoid: ['10.0.0.0/8'] },
  hosts: { demo: {} },
  use: (context) => {
    const time = timeSync.on(demo, { servers: ['ntp1.example.com', 'ntp2.example.com'] });
    const after = [base.on(demo, { admins: ADMINS }, { after: [time] })];
    const at = { cassandra: demo, elasticsearch: demo, minio: demo, redis: demo, etcd: demo, operator: demo };
    const kept = databases(context, at, { name: 'wire-demo', copies: 1, onSystemDisk: true, heap: '1GiB', after });
    const relayed = restund.on(
      demo,
      { ...CALLS.restund, secret: context.secret('turn/secret', { generate: 32 }) },
      { after },
    );
    kubernetes(demo, kept, { after, calls: [relayed] });
  },
});
