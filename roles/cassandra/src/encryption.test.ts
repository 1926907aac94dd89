import { peerPorts } from './encryption.ts';
import { params, release } from './testing/site.ts';

const ownTls = (options: object) => ({ internodeTls: false, settings: { server_encryption_options: options } });

test.each([
  ['3.11.19', {}, [7000]],
  ['3.11.19', { internodeTls: false }, [7000]],
  ['3.11.19', ownTls({ internode_encryption: 'all' }), [7000, 7001]],
  ['3.11.19', ownTls({ internode_encryption: 'dc' }), [7000, 7001]],
  ['4.0.18', ownTls({ internode_encryption: 'all', enable_legacy_ssl_storage_port: true }), [7000, 7001]],
  ['4.1.10', ownTls({ internode_encryption: 'all' }), [7000]],
])('members call %s with %j on the ports %j', (version, more, ports) => {
  const given = params({ release: { ...release, version }, java: { home: '/opt/java', version: 8 }, ...more });
  expect(peerPorts({ internodeTls: true, settings: {}, ports: { peer: 7000 }, ...given } as never)).toEqual(ports);
});
