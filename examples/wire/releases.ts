/** Placeholder. Replace it with the checksum that `controller artifacts add FILE` prints, or the image's digest. */
const NOT_YET = '0000000000000000000000000000000000000000000000000000000000000000';

/** Upstream release archives, which hosts download from the controller. */
export const RELEASES = {
  /** Wire supports 3.11 to 4.1. */
  cassandra: { version: '4.1.10', sha256: NOT_YET },
  /** A JRE archive for Cassandra and Elasticsearch, because Debian 12 and 13 have no Java 11. */
  java: { version: '11.0.29', sha256: NOT_YET },
  /** elasticsearch-oss-6.8.23.zip. Wire supports no later version. */
  elasticsearch: { version: '6.8.23', sha256: NOT_YET, format: 'zip' },
  /** The last release, which upstream published only as source code. */
  minio: { version: '2025-10-15', sha256: NOT_YET },
  mc: { version: '2025-08-13', sha256: NOT_YET },
  etcd: { version: '3.6.16', sha256: NOT_YET },
  helm: { version: '3.19.0', sha256: NOT_YET },
} as const;

/** Wire tests only PostgreSQL 17. Omit `repository` if the hosts' own package sources have it, as Debian 13's do. */
export const POSTGRESQL: { readonly version: number; readonly repository?: string } = {
  version: 17,
  repository: 'https://apt.postgresql.org/pub/repos/apt',
};

/** The upstream Kubernetes node archive, and the archives of the images that run on the nodes. */
export const NODE = {
  release: { version: '1.34.3', sha256: NOT_YET },
  images: { sha256: NOT_YET },
} as const;
export const CONTROL_PLANE = { ...NODE, controlPlaneImages: { sha256: NOT_YET } } as const;

/** Wire's charts `rabbitmq` and `databases-ephemeral`, as `helm package` writes them. */
export const CHARTS = {
  rabbitmq: { version: '5.29.0', chart: { sha256: NOT_YET } },
  redis: { version: '5.29.0', chart: { sha256: NOT_YET } },
} as const;

/** Call services: restund relays calls between peers that cannot connect directly, and sftd hosts conferences. */
export const CALLS = {
  restund: { image: `quay.io/wire/restund@sha256:${NOT_YET}` },
  sftd: { image: `quay.io/wire/sftd@sha256:${NOT_YET}` },
} as const;
