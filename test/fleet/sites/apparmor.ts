import { mariadb } from '@rolecall/mariadb';
import { defineRole, defineSite, dnsRecord, z } from '@rolecall/roles';
import { wireguard } from '@rolecall/wireguard';

const record = defineRole({
  name: 'record',
  params: z.object({ server: z.string() }),
  resources: ({ params: { server } }) => [
    dnsRecord('db.lab.test', { values: ['10.77.0.1'], server, keyFile: '/etc/dns-updates.key' }),
  ],
});

/** The profile allows none of these paths. */
const settings = {
  log_bin: '/srv/logs/binary.log',
  log_error: '/srv/logs/error.log',
  tmpdir: '/srv/scratch [1]',
  ssl_cert: '/srv/tls/cert.pem',
  ssl_key: '/srv/tls/key.pem',
  // An emulated client on a busy machine can need more than 10 s for its TLS handshake.
  connect_timeout: 120,
};

/** The roles and kinds whose programs AppArmor confines, one part at a time. */
export default defineSite({
  name: 'apparmor',
  parameters: z.object({ part: z.enum(['none', 'mesh', 'record', 'source', 'database']).default('database') }),
  networks: { private: '10.77.0.0/24' },
  hosts: { confined: { addresses: { private: '10.77.0.1' } }, peer: { addresses: { private: '10.77.0.2' } } },
  use: ({ host, parameters: { part } }) => {
    if (part === 'mesh') wireguard.on(['confined', 'peer'], { subnet: '10.77.0.0/24', userspace: true });
    if (part === 'record') record.on('confined', { server: host('peer').address });
    if (part === 'source') mariadb.on('peer', { tune: false }, { as: 'source' });
    if (part === 'database') mariadb.on('confined', { data: '/srv/link/mysql', tune: false, settings });
  },
});
