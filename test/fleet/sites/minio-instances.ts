import { minio } from '@rolecall/minio';
import { defineSite } from '@rolecall/roles';

export default defineSite({
  name: 'storage',
  hosts: { minio1: {}, minio2: {}, minio3: {} },
  use: ({ secret }) => {
    minio.on(['minio1', 'minio2', 'minio3'], {
      release: { version: '2025-01-20', sha256: '4796c8444a65301727494bf2be4dadf18edaf5078e6018089bcf42cbbbfce6cf' },
      client: { version: '2025-08-13', sha256: '4c9927bee626bec3ce5da4136b64b394fbdf5fc238e34cba4b5c7075ece10140' },
      root: { user: secret('minio/root-user'), password: secret('minio/root-password') },
      replaces: ['minio-server1.service', 'minio-server2.service'],
      drives: ['/var/lib/minio-server1', '/var/lib/minio-server2'],
      parity: 3,
      tls: false,
      onSystemDisk: true,
      openFiles: 16_384,
      settings: { MINIO_UPDATE: 'off', MINIO_API_REQUESTS_MAX: '400' },
      users: [
        {
          name: 'cargohold-user',
          password: secret('minio/cargohold', { generate: 32 }),
          policies: ['cargohold-assets-policy'],
        },
      ],
    });
  },
});
