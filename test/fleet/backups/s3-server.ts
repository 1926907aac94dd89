import { artifact } from '../../artifacts/artifact.ts';
import type { LabHost } from '../../lab/lab.ts';
import { out, until } from '../harness/fleet.ts';

export const ACCESS_KEY = 'backups';
export const SECRET_KEY = 'the-secret-key-of-the-test-server';
export const BUCKET = 'backups';

/** A MinIO server on a lab host that Rolecall does not manage. */
export interface S3Server {
  readonly host: LabHost;
  readonly endpoint: string;
  /** Its self-signed certificate. pgBackRest does not speak plain HTTP. */
  readonly authority: string;
  /** Runs mc on the server's host. The server's alias is `store`. */
  mc(...args: readonly string[]): Promise<string>;
}

export async function startS3Server(host: LabHost): Promise<S3Server> {
  for (const name of ['minio', 'mc'] as const) {
    await host.copyTo((await artifact(name)).path, `/usr/local/bin/${name}`);
    await out(host, 'chmod', '755', `/usr/local/bin/${name}`);
  }
  await out(host, 'mkdir', '-p', '/srv/s3', '/etc/s3');
  await out(
    host,
    ...['openssl', 'req', '-x509', '-newkey', 'rsa:2048', '-nodes', '-days', '30', '-subj', `/CN=${host.address}`],
    ...['-addext', `subjectAltName=IP:${host.address},DNS:${host.address}`],
    ...['-keyout', '/etc/s3/private.key', '-out', '/etc/s3/public.crt'],
  );
  // By default, the server checks dl.min.io for new releases when it starts.
  const settings = `MINIO_UPDATE=off MINIO_BROWSER=off MINIO_ROOT_USER=${ACCESS_KEY} MINIO_ROOT_PASSWORD=${SECRET_KEY}`;
  await host.writeFile(
    '/etc/systemd/system/s3.service',
    `[Service]\nEnvironment=HOME=/root ${settings}\nExecStart=/usr/local/bin/minio server --certs-dir /etc/s3 /srv/s3\n[Install]\nWantedBy=multi-user.target\n`,
  );
  await out(host, 'systemctl', 'enable', '--now', 's3');
  const alias = `MC_HOST_store=https://${ACCESS_KEY}:${SECRET_KEY}@${host.address}:9000`;
  const mc = (...args: readonly string[]) =>
    out(host, 'env', alias, 'SSL_CERT_FILE=/etc/s3/public.crt', 'mc', '--quiet', ...args);
  await until('the S3 server has a bucket', () => mc('mb', '--ignore-existing', `store/${BUCKET}`).then(() => true));
  return {
    host,
    endpoint: `https://${host.address}:9000`,
    authority: await out(host, 'cat', '/etc/s3/public.crt'),
    mc,
  };
}
