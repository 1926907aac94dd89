import { appendFileSync, copyFileSync, mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { artifact } from '../../../artifacts/artifact.ts';
import { checksum } from '../../../artifacts/cache.ts';
import { addArtifacts } from '../../harness/commands.ts';
import { out } from '../../harness/fleet.ts';
import { rootOf, s3Client } from '../../harness/s3-client.ts';
import { type Subject, siteText } from '../subject.ts';

const POOL_SIZE = 3;
const RETRY_MS = 20_000;

interface Info {
  readonly servers: readonly {
    readonly state: string;
    readonly drives?: readonly { readonly state: string; readonly healing?: boolean }[];
  }[];
}

let checksums: { readonly server: string; readonly newer: string; readonly client: string };

export const subject: Subject = {
  use: 'minio',
  procedures: ['grow', 'replace', 'upgrade', 'setting', 'rollback'],
  trials: 12,
  sizes: [POOL_SIZE, 2 * POOL_SIZE],
  unit: 'minio.service',
  dataDisk: '/var/lib/minio',
  replacesInPlace: true,
  async prepare(fleet) {
    const [server, client] = [await artifact('minio'), await artifact('mc')];
    // Members compare the checksums of their programs, so one more byte makes an incompatible release.
    using directory = mkdtempDisposableSync(join(tmpdir(), 'rolecall-minio-'));
    const newer = join(directory.path, 'minio');
    copyFileSync(server.path, newer);
    appendFileSync(newer, '\n');
    checksums = { server: server.sha256, newer: await checksum(newer), client: client.sha256 };
    await addArtifacts(fleet, server.path, newer, client.path);
  },
  site({ members, isChanged, isUpgraded }) {
    const params = {
      release: isUpgraded
        ? { version: '2026-02-13', sha256: checksums.newer }
        : { version: '2026-02-12', sha256: checksums.server },
      client: { version: '2025-03-13', sha256: checksums.client },
      pools: [members.slice(0, POOL_SIZE), members.slice(POOL_SIZE)].flatMap((hosts) => (hosts[0] ? [{ hosts }] : [])),
      openFiles: isChanged ? 16_000 : 16_384,
      settings: { MINIO_UPDATE: 'off' },
      buckets: [{ name: 'trial' }],
    };
    const root =
      "{ user: secret('minio/user', { generate: 16 }), password: secret('minio/password', { generate: 32 }) }";
    const use = `minio.on(members, { ...${JSON.stringify(params)}, root: ${root} });`;
    return siteText(members, "import { minio } from '@rolecall/minio';", use);
  },
  commands: { upgrade: ({ site }) => ['apply', site] },
  // The first pool's hosts keep their addresses, and serve the objects of all pools.
  connect: async ({ fleet, shape: { members } }) =>
    s3Client(fleet, members, 'trial', await rootOf(fleet, 'h1'), RETRY_MS),
  async health({ fleet, shape: { members } }) {
    for (const name of members) {
      const reply = await out(fleet.host(name), 'mc', '-C', '/etc/minio/mc', '--json', 'admin', 'info', 'here');
      const { servers = [] } = (JSON.parse(reply).info ?? {}) as Partial<Info>;
      const drives = servers.filter(({ state }) => state === 'online').flatMap(({ drives = [] }) => drives);
      const good = drives.filter(({ state, healing }) => state === 'ok' && healing !== true).length;
      if (good !== 2 * members.length) return `${name} sees ${good} healthy drives: ${reply}`;
    }
    return true;
  },
};
