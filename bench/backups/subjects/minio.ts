import { randomUUID } from 'node:crypto';
import { ACCESS_KEY, SECRET_KEY } from '../../../test/fleet/backups/s3-server.ts';
import { subject as role } from '../../../test/fleet/backups/subjects/minio.ts';
import { AUTHORITY_FILE, type BenchSubject, TIMEOUT_MS } from '../subject.ts';

const OBJECT_BYTES = 1e6;
const BATCH_BYTES = 250e6;

export const subject: BenchSubject = {
  role: {
    ...role,
    // A second drive would only double the disk space that the benchmark needs.
    async site(fleet, hosts) {
      const { imports, use } = await role.site(fleet, hosts);
      return { imports, use: use.replace('root:', "drives: ['/var/lib/minio/1'], root:") };
    },
  },
  async write({ host }, bytes) {
    for (let left = bytes; left > 0; left -= BATCH_BYTES) {
      const script = `batch=$(mktemp -d -p /var/tmp)
        head -c ${Math.min(left, BATCH_BYTES)} /dev/urandom | split -b ${OBJECT_BYTES} - "$batch/"
        mc -C /etc/minio/mc cp --recursive "$batch/" here/assets/${randomUUID()}/ >/dev/null
        rm -r "$batch"`;
      const { exitCode, stderr } = await host.exec(['sh', '-ec', script], { timeoutMs: TIMEOUT_MS });
      if (exitCode !== 0) throw new Error(`could not write the objects: ${stderr}`);
    }
  },
  bareScript: ({ s3 }, target) => `
awk 1 ${AUTHORITY_FILE} /etc/minio/certs/CAs/authority.crt >/tmp/authorities.crt
cat >/tmp/rclone.conf <<END
[minio]
type = s3
provider = Minio
endpoint = https://127.0.0.1:9000
access_key_id = $(cat /etc/minio/root-user)
secret_access_key = $(cat /etc/minio/root-password)
[storage]
type = s3
provider = Minio
endpoint = ${s3.endpoint}
access_key_id = ${ACCESS_KEY}
secret_access_key = ${SECRET_KEY}
[encrypted]
type = crypt
remote = storage:${target}
password = $(rclone obscure benchmark)
END
rclone --config /tmp/rclone.conf --ca-cert /tmp/authorities.crt copy --transfers 8 minio:assets encrypted:
rm /tmp/rclone.conf`,
};
