import { artifact } from '../../../artifacts/artifact.ts';
import { siteText } from '../../faults/subject.ts';
import { addArtifacts } from '../../harness/commands.ts';
import { out } from '../../harness/fleet.ts';
import type { Row } from '../row.ts';

const MC = 'timeout 60 mc --config-dir /etc/minio/mc --quiet';
const inTemporaryDirectory = (script: string) => ['sh', '-ec', `cd "$(mktemp -d)"; ${script}`] as const;

export const row: Row = {
  unit: 'minio.service',
  volume: '/var/lib/minio',
  prepare: async (fleet) => addArtifacts(fleet, (await artifact('minio')).path, (await artifact('mc')).path),
  async site() {
    const params = {
      release: { version: '2026-02-12', sha256: (await artifact('minio')).sha256 },
      client: { version: '2025-03-13', sha256: (await artifact('mc')).sha256 },
      // MinIO itself would otherwise reject the directories under the missing volume.
      onSystemDisk: true,
      openFiles: 16_384,
      settings: { MINIO_UPDATE: 'off' },
      buckets: [{ name: 'items' }],
    };
    const root =
      "{ user: secret('minio/user', { generate: 16 }), password: secret('minio/password', { generate: 32 }) }";
    const use = `minio.on(members, { ...${JSON.stringify(params)}, root: ${root} });`;
    return siteText(['h1'], "import { minio } from '@rolecall/minio';", use);
  },
  write: ({ host }, first, last) =>
    out(
      host,
      ...inTemporaryDirectory(`for n in $(seq ${first} ${last}); do echo $n >$n; done; ${MC} cp * here/items/`),
    ),
  count: async ({ host }) =>
    Number(await out(host, ...inTemporaryDirectory(`${MC} cp -r here/items/ . >/dev/null; cat * | sort -u | wc -l`))),
};
