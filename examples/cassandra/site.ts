import { cassandra } from '@rolecall/cassandra';
import { java } from '@rolecall/java';
import { defineSite } from '@rolecall/roles';

const members = ['db-1', 'db-2', 'db-3'];

export default defineSite({
  name: 'cassandra-example',
  hosts: {
    'db-1': { labels: { server: 'a', rack: 'a' } },
    'db-2': { labels: { server: 'b', rack: 'b' } },
    'db-3': { labels: { server: 'c', rack: 'c' } },
  },
  use: ({ secret }) => {
    // Debian 13 has no Java 17. There, add `release: { version: '17.0.17+10' }` to use Temurin's.
    const jre = java.on(members, { version: 17 });
    cassandra.on(members, {
      release: { version: '5.0.9' },
      java: jre.cluster,
      cluster: 'example',
      heap: '2GiB',
      password: secret('cassandra/admin', { generate: 32 }),
      keyspaces: { app: { replication: 3 } },
    });
  },
});
