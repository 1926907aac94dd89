/** Wire's requests: a title, the arguments for client.py, and the result that Wire needs. Each can be repeated. */
export const CONTRACT: readonly (readonly [string, readonly string[], unknown])[] = [
  ['Cassandra takes schema changes without a login', ['cql'], { brig: 2, galley: 2, gundeck: 2, spar: 2 }],
  ['Elasticsearch finds users by prefix', ['search'], { lid: ['alice'], wond: ['alice'], buil: ['bob'], lice: [] }],
  [
    'MinIO takes a multipart upload and a copy, and serves a presigned download',
    ['assets'],
    { metadata: ['new'], isIntact: true, unsigned: 403, publicRead: 404, publicWrite: 403, afterDelete: 0 },
  ],
  ['Redis keeps presence without a password', ['presence'], { laptop: 'cannon-1' }],
  ['RabbitMQ has quorum queues', ['queue'], ['brig', 'galley', 'gundeck', 'cannon', 'background-worker']],
  ...['brig', 'galley', 'background-worker', 'elasticsearch-index'].map(
    (service) =>
      [
        `${service} reaches PostgreSQL's primary`,
        ['sql', service, "SELECT concat_ws(' ', current_user, current_database(), pg_is_in_recovery())"],
        ['wire-server wire-server f'],
      ] as const,
  ),
];
