import { artifact } from '../../../artifacts/artifact.ts';
import { addArtifacts } from '../../harness/commands.ts';
import { addDocuments, countDocuments, request } from '../../harness/elasticsearch/api.ts';
import { ANY_DISK, JRE, LAB_PARAMS } from '../../harness/elasticsearch/fleet.ts';
import { allowOpenFiles, releaseOf } from '../../harness/elasticsearch/packaged.ts';
import { type Fleet, out } from '../../harness/fleet.ts';
import type { BackupSubject } from '../subject.ts';

const firstOf = (fleet: Fleet, [name = '']: readonly string[]) => fleet.host(name);

/** Replacement hosts rarely give the server's user the same ID. Hosts with other names get the system's choice. */
const USER_IDS: Readonly<Record<string, string>> = { new: '701', spare: '702' };

export const subject: BackupSubject = {
  use: 'elasticsearch',
  size: 1,
  packages: [JRE],
  // The minimal builds have no S3 module.
  repository: 'directory',
  async prepare(fleet, hosts) {
    await addArtifacts(fleet, (await artifact('elasticsearch')).path);
    await allowOpenFiles(hosts.map((name) => fleet.host(name)));
    for (const name of hosts) {
      const id = USER_IDS[name.replace(/-\d+$/, '')];
      if (id !== undefined)
        await out(fleet.host(name), 'sh', '-c', `id elasticsearch || useradd --system --uid ${id} elasticsearch`);
    }
  },
  async site(_, hosts) {
    const { sha256 } = await artifact('elasticsearch');
    const server = { ...releaseOf({ server: 'elasticsearch', java: 21 }), sha256, format: 'zip' };
    const params = `server: ${JSON.stringify(server)}, heap: '256MiB', settings: ${JSON.stringify(ANY_DISK)}`;
    return {
      imports: ["import { elasticsearch } from '@rolecall/elasticsearch';"],
      use: `elasticsearch.on(${JSON.stringify(hosts)}, { ${params}, ${LAB_PARAMS} });`,
    };
  },
  async fill(fleet, hosts) {
    const host = firstOf(fleet, hosts);
    const settings = { auto_expand_replicas: '0-1' };
    await request(host, 'PUT', '/_template/people', { index_patterns: ['people'], settings, version: 7 });
    await addDocuments(host, 'people', 1, 500);
  },
  async change(fleet, hosts) {
    await request(firstOf(fleet, hosts), 'DELETE', '/people/_doc/3');
    await addDocuments(firstOf(fleet, hosts), 'people', 501, 510);
  },
  async count(fleet, hosts) {
    const host = firstOf(fleet, hosts);
    return {
      documents: await countDocuments(host, 'people'),
      third: JSON.parse(await request(host, 'GET', '/people/_count?q=n:3')).count,
      template: JSON.parse(await request(host, 'GET', '/_template/people')).people.version,
    };
  },
  filled: { documents: 500, third: 1, template: 7 },
  drilled: /restore verified: 500 documents in 1 indexes; 1 counts equal the backup's/,
};
