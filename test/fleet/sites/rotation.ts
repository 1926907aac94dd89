import { mariadb } from '@rolecall/mariadb';
import { postgresql } from '@rolecall/postgresql';
import { redis } from '@rolecall/redis';
import { defineRole, defineSite, file, pkg, programText, secretParam, service, unit, z } from '@rolecall/roles';

const PROGRAM = programText(new URL('./rotation-client.sh', import.meta.url));

const client = defineRole({
  name: 'client',
  params: z.object({ environment: z.record(z.string(), z.union([secretParam(), z.string()])) }),
  resources: ({ params }) => {
    const lines = Object.entries(params.environment).map(([name, value]) => `${name}=${value}\n`);
    const settings = file('/etc/client.env', {
      content: lines.join(''),
      mode: 0o600,
      validate: ['sh', '-c', '! test -e /broken', '{}'],
    });
    return [
      ...['redis-tools', 'postgresql-client', 'mariadb-client'].map((name) => pkg(name)),
      file('/opt/client.sh', { content: PROGRAM }),
      settings,
      unit('client.service', {
        content: '[Service]\nEnvironmentFile=/etc/client.env\nExecStart=sh /opt/client.sh\nKillMode=mixed\n',
      }),
      service('client', { running: true, restartOn: [settings] }),
    ];
  },
});

export default defineSite({
  name: 'rotation',
  parameters: z.object({
    fixedUser: z.boolean().default(false),
    clients: z.array(z.string()).default(['db-2', 'lost']),
  }),
  hosts: { 'db-1': {}, 'db-2': {}, 'db-3': {}, lost: {} },
  use: ({ host, secret, parameters }) => {
    const password = (name: string) => secret(name, { generate: 32 });
    const clients = parameters.clients.map((name) => host(name).address);
    const cache = redis.on(['db-1', 'db-2', 'db-3'], {
      password: password('redis'),
      users: [{ name: 'shop', password: password('redis-user'), may: '~* +@all' }],
    });
    const pg = postgresql.on('db-1', {
      tune: false,
      databases: { shop: { password: password('postgresql'), clients } },
    });
    const maria = mariadb.on('db-3', { tune: false, databases: { shop: { password: password('mariadb'), clients } } });
    client.on(['db-2', 'lost'], {
      environment: {
        REDIS_HOST: cache.cluster.address,
        REDISCLI_AUTH: password('redis'),
        REDIS_USER_PASSWORD: password('redis-user'),
        PGHOST: pg.output.address,
        PGUSER: parameters.fixedUser ? 'shop' : `${pg.cluster.logins.shop}`,
        PGPASSWORD: password('postgresql'),
        MYSQL_HOST: maria.output.address,
        MYSQL_USER: `${maria.cluster.logins.shop}`,
        MYSQL_PWD: password('mariadb'),
        ENCRYPTION_KEY: password('key'),
      },
    });
  },
});
