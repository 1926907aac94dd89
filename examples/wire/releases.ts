// `controller artifacts lock` records the checksums and digests of everything here.

const ELASTICSEARCH = 'https://artifacts.elastic.co/downloads/elasticsearch/elasticsearch-oss-6.8.23.zip';
const S3_PLUGIN = 'https://artifacts.elastic.co/downloads/elasticsearch-plugins/repository-s3/repository-s3-6.8.23.zip';
const HELM = 'https://get.helm.sh/helm-v3.19.0-linux-amd64.tar.gz';

export const RELEASES = {
  /** Wire supports 3.11 to 4.1. */
  cassandra: { version: '4.1.10' },
  /** Temurin's JRE for Cassandra and Elasticsearch, because Debian 12 and 13 have no Java 11. */
  java: { version: '11.0.29+7' },
  /** Wire supports no later version, and runs the OSS edition. */
  elasticsearch: { version: '6.8.23', url: ELASTICSEARCH, checksums: `${ELASTICSEARCH}.sha512`, format: 'zip' },
  s3Plugin: { url: S3_PLUGIN, checksums: `${S3_PLUGIN}.sha512` },
  /** The last releases for which MinIO publishes binaries. */
  minio: { version: 'RELEASE.2025-09-07T16-13-09Z' },
  mc: { version: 'RELEASE.2025-08-13T08-35-41Z' },
  etcd: { version: '3.6.16' },
  helm: { version: '3.19.0', url: HELM, checksums: `${HELM}.sha256sum` },
} as const;

/** Wire tests only PostgreSQL 17. Omit `repository` if the hosts' own package sources have it, as Debian 13's do. */
export const POSTGRESQL: { readonly version: number; readonly repository?: string } = {
  version: 17,
  repository: 'https://apt.postgresql.org/pub/repos/apt',
};

/** Nodes without access to registry.k8s.io need `mirrors`, or archives in `images` and `controlPlaneImages`. */
export const NODE = {
  release: { version: '1.34.3' },
} as const;
export const CONTROL_PLANE = { ...NODE } as const;

/** Your server for Wire's charts `rabbitmq` and `databases-ephemeral`, as `helm package` writes them. */
const CHART_SERVER = 'https://files.example.com';
export const CHARTS = {
  rabbitmq: { version: '5.29.0', chart: { url: `${CHART_SERVER}/rabbitmq-5.29.0.tgz` } },
  redis: { version: '5.29.0', chart: { url: `${CHART_SERVER}/databases-ephemeral-5.29.0.tgz` } },
} as const;

/** Call services: restund relays calls between peers that cannot connect directly, and sftd hosts conferences. */
export const CALLS = {
  restund: { image: 'quay.io/wire/restund:v0.6.0-rc.2' },
  sftd: { image: 'quay.io/wire/sftd:5.2.0' },
} as const;
